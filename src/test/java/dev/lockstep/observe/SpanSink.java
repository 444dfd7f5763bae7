package dev.lockstep.observe;

import dev.lockstep.testing.FreePorts;
import io.undertow.Undertow;
import io.undertow.UndertowOptions;
import io.undertow.server.HttpServerExchange;
import io.undertow.util.Headers;
import io.undertow.util.HttpString;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.zip.GZIPInputStream;

/** Receives the traces that a server exports by gRPC. It keeps the headers of the calls, and their messages, unpacked. */
public final class SpanSink implements AutoCloseable {
    private static final int MESSAGE_HEAD_BYTES = 5;

    private final int port = FreePorts.next();
    private final ByteArrayOutputStream received = new ByteArrayOutputStream();
    private final Set<String> headers = ConcurrentHashMap.newKeySet();
    private final Undertow server = Undertow.builder().addHttpListener(port, "127.0.0.1")
        .setServerOption(UndertowOptions.ENABLE_HTTP2, true).setHandler(call -> call.getRequestReceiver().receiveFullBytes(this::answer))
        .build();

    public SpanSink() {
        server.start();
    }

    public String url() {
        return "http://127.0.0.1:" + port;
    }

    /** Whether the exported data contained these bytes, as hexadecimal digits. */
    boolean hasReceived(String hex) {
        return HexFormat.of().formatHex(received.toByteArray()).contains(hex);
    }

    /** In OTLP the key is followed by field 2, which has a text in its field 1. For short values in ASCII. */
    public boolean hasAttribute(String key, String value) {
        return received.toString(StandardCharsets.ISO_8859_1)
            .contains(key + (char) 0x12 + (char) (value.length() + 2) + (char) 0x0a + (char) value.length() + value);
    }

    boolean hasHeader(String name, String value) {
        return headers.contains(name + ": " + value);
    }

    private void answer(HttpServerExchange call, byte[] body) {
        if (call.getRequestPath().contains("TraceService")) {
            call.getRequestHeaders()
                .forEach(header -> headers.add(header.getHeaderName().toString().toLowerCase(Locale.ROOT) + ": " + header.getFirst()));
            keep(body);
        }
        call.getResponseHeaders().put(Headers.CONTENT_TYPE, "application/grpc").put(new HttpString("grpc-status"), "0");
        call.endExchange();
    }

    /** A message is a flag for compression, the length, and the bytes. */
    private void keep(byte[] body) {
        InputStream message = new ByteArrayInputStream(body, MESSAGE_HEAD_BYTES, body.length - MESSAGE_HEAD_BYTES);
        try {
            received.writeBytes((body[0] == 1 ? new GZIPInputStream(message) : message).readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        server.stop();
    }
}
