package dev.lockstep.host;

import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.NullMarked;

/** A client of web applications, with or without TLS. An answer is a status, followed by the body unless that is a server's error page. */
@NullMarked
public final class Visitor {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final byte[] ZEROS = new byte[1 << 16];

    private final URI address;
    private final SocketFactory sockets;
    private final HttpClient client;

    private Visitor(String address, SocketFactory sockets, HttpClient.Builder client) {
        this.address = URI.create(address);
        this.sockets = sockets;
        this.client = client.version(HttpClient.Version.HTTP_1_1).build();
    }

    public static Visitor of(int port) {
        return new Visitor("http://localhost:" + port, SocketFactory.getDefault(), HttpClient.newBuilder());
    }

    /** Trusts the certificate of this key store. */
    public static Visitor withTls(int port, Path keys, String password) throws GeneralSecurityException, IOException {
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(KeyStore.getInstance(keys.toFile(), password.toCharArray()));
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, trust.getTrustManagers(), null);
        return new Visitor("https://localhost:" + port, tls.getSocketFactory(), HttpClient.newBuilder().sslContext(tls));
    }

    /** Sends the target as it is, with one byte for each character. */
    public String get(String target, String... headers) throws IOException {
        try (Socket socket = sockets.createSocket(address.getHost(), address.getPort())) {
            socket.setSoTimeout((int) PATIENCE.toMillis());
            String head = "GET " + target + " HTTP/1.0\r\nHost: localhost\r\n"
                + Stream.of(headers).map(header -> header + "\r\n").collect(Collectors.joining()) + "\r\n";
            socket.getOutputStream().write(head.getBytes(StandardCharsets.ISO_8859_1));
            String[] response = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8).split("\r\n\r\n", 2);
            return answer(Integer.parseInt(response[0].split(" ")[1]), response[1]);
        }
    }

    /** @param type empty for none */
    String post(String path, String type, BodyPublisher body) throws IOException, InterruptedException {
        HttpRequest.Builder request = request(path).POST(body);
        if (!type.isEmpty()) {
            request.header("Content-Type", type);
        }
        HttpResponse<String> response = client.send(request.build(), BodyHandlers.ofString());
        return answer(response.statusCode(), response.body());
    }

    String upload(String path, int length) throws IOException, InterruptedException {
        return post(path, "multipart/form-data; boundary=end", BodyPublishers.concat(
            BodyPublishers.ofString("--end\r\nContent-Disposition: form-data; name=\"file\"; filename=\"a\"\r\n\r\n"), zeros(length),
            BodyPublishers.ofString("\r\n--end--\r\n")));
    }

    static BodyPublisher zeros(int length) {
        return BodyPublishers.fromPublisher(chunkedZeros(length), length);
    }

    static BodyPublisher chunkedZeros(int length) {
        List<byte[]> parts = new ArrayList<>(Collections.nCopies(length / ZEROS.length, ZEROS));
        if (length % ZEROS.length > 0) {
            parts.add(new byte[length % ZEROS.length]);
        }
        return BodyPublishers.ofByteArrays(parts);
    }

    /** The data of all events of a stream. */
    CompletableFuture<String> events(String path) {
        return client.sendAsync(request(path).build(), BodyHandlers.ofString())
            .thenApply(response -> response.body().replaceAll("\\s*data:\\s*", " ").strip());
    }

    /** All that a WebSocket sends until it closes. */
    CompletableFuture<String> messages(String path) {
        CompletableFuture<String> all = new CompletableFuture<>();
        StringBuilder text = new StringBuilder();
        URI socket = URI.create(address.toString().replace("http", "ws") + path);
        return client.newWebSocketBuilder().buildAsync(socket, new WebSocket.Listener() {
            @Override
            public CompletionStage<?> onText(WebSocket same, CharSequence part, boolean last) {
                text.append(part);
                return WebSocket.Listener.super.onText(same, part, last);
            }

            @Override
            public CompletionStage<?> onClose(WebSocket same, int status, String reason) {
                all.complete(text.toString());
                return all;
            }

            @Override
            public void onError(WebSocket same, Throwable error) {
                all.completeExceptionally(error);
            }
        }).thenCompose(opened -> all);
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(address.resolve(path)).timeout(PATIENCE);
    }

    private static String answer(int status, String body) {
        return Set.of(200, 410, 413).contains(status) ? (status + " " + body).strip() : Integer.toString(status);
    }
}
