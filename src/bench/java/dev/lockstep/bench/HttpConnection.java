package dev.lockstep.bench;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/**
 * One kept-alive connection to the server, for one thread. It reconnects after a long pause, because the server closes connections that
 * were idle for a minute. Paths are sent as they are.
 */
final class HttpConnection implements AutoCloseable {
    private static final int LIMIT_MILLIS = 90_000;

    private static final long IDLE_NANOS = 30_000_000_000L;

    private final int port;
    private Socket socket;
    private OutputStream out;
    private ResponseReader responses;
    private long lastUsed;

    HttpConnection(int port) throws IOException {
        this.port = port;
        open();
    }

    private void open() throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(LIMIT_MILLIS);
        out = socket.getOutputStream();
        responses = new ResponseReader(socket.getInputStream());
        lastUsed = System.nanoTime();
    }

    Response get(String path) throws IOException {
        send("GET", path, new byte[0]);
        return receive();
    }

    Response post(String path, byte[] body) throws IOException {
        send("POST", path, body);
        return receive();
    }

    /** Sends a request without waiting. The next {@link #receive} returns its response. */
    void send(String method, String path, byte[] body) throws IOException {
        if (System.nanoTime() - lastUsed > IDLE_NANOS) {
            close();
            open();
        }
        byte[] head = (method + " " + path + " HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\nContent-Length: "
                + body.length + "\r\n\r\n")
                .getBytes(StandardCharsets.ISO_8859_1);
        byte[] request = new byte[head.length + body.length];
        System.arraycopy(head, 0, request, 0, head.length);
        System.arraycopy(body, 0, request, head.length, body.length);
        out.write(request);
    }

    Response receive() throws IOException {
        Response response = responses.read();
        lastUsed = System.nanoTime();
        return response;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
