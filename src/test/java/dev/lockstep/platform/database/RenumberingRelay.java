package dev.lockstep.platform.database;

import dev.lockstep.testing.TestDatabase;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** A proxy that gives each client a session of its own, but reports another process id, as Neon's direct endpoint does. */
final class RenumberingRelay implements AutoCloseable {
    private static final int BACKEND_KEY = 'K';

    private final ServerSocket listener = new ServerSocket(0, 100, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final TestDatabase database;

    RenumberingRelay(TestDatabase database) throws IOException {
        this.database = database;
        threads.submit(this::acceptAll);
    }

    /** Without TLS, so that all bytes from the server are messages. */
    TestDatabase relayed() {
        return TestDatabase.at("jdbc:postgresql://127.0.0.1:%d/%s?sslmode=disable&gssEncMode=disable&password=%s"
            .formatted(listener.getLocalPort(), database.name(), database.password()));
    }

    private Void acceptAll() throws IOException {
        while (true) {
            Socket client = listener.accept();
            Socket server = new Socket(InetAddress.getLoopbackAddress(), database.port());
            client.setTcpNoDelay(true);
            server.setTcpNoDelay(true);
            threads.submit(() -> {
                try (client; server) {
                    return client.getInputStream().transferTo(server.getOutputStream());
                }
            });
            threads.submit(() -> renumber(server, client));
        }
    }

    private static Void renumber(Socket server, Socket client) throws IOException {
        try (client; server) {
            DataInputStream in = new DataInputStream(server.getInputStream());
            OutputStream out = client.getOutputStream();
            while (true) {
                byte type = in.readByte();
                int length = in.readInt();
                ByteBuffer message = ByteBuffer.allocate(1 + length).put(type).putInt(length).put(in.readNBytes(length - 4));
                if (type == BACKEND_KEY) {
                    message.putInt(5, message.getInt(5) + 1);
                }
                out.write(message.array());
            }
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        threads.shutdownNow();
    }
}
