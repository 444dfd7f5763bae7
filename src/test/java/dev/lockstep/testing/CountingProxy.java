package dev.lockstep.testing;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Forwards connections from clients to a server and counts their round trips. A round trip begins when the client sends after it has
 * received something, or for the first time. Several writes before a response count as one round trip, as on a slow network.
 */
public final class CountingProxy implements AutoCloseable {
    /** A text that marks the transactions that send or receive it. */
    public static final String MARK = "counted-by-the-proxy";
    /** PostgreSQL's message that it is ready, and in no transaction. */
    private static final String IDLE = "Z\0\0\0\5I";
    /** Some versions of the driver write this by itself, and send the first statement without waiting for the answer. */
    private static final String BEGIN = "Q\0\0\0\nBEGIN\0";

    /** Part of the notice that PostgreSQL sends for each query after {@link #revealQueries}. */
    private static final Pattern PLAN = Pattern.compile(" ms  plan:", Pattern.LITERAL);

    private final ServerSocket listener;
    private final int targetPort;
    private final AtomicLong roundTrips = new AtomicLong();
    private final Set<Socket> open = ConcurrentHashMap.newKeySet();
    private final List<Integer> marked = new CopyOnWriteArrayList<>();
    private final List<Integer> queriesOfMarked = new CopyOnWriteArrayList<>();

    private CountingProxy(int targetPort) throws IOException {
        this.targetPort = targetPort;
        this.listener = new ServerSocket(0, 100, InetAddress.getLoopbackAddress());
    }

    /** Starts a proxy on a free port for a server on another port. */
    public static CountingProxy to(int targetPort) {
        try {
            CountingProxy proxy = new CountingProxy(targetPort);
            start(proxy::acceptAll);
            return proxy;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The port that clients connect to. */
    public int port() {
        return listener.getLocalPort();
    }

    /** The number of round trips so far, over all connections. */
    public long roundTrips() {
        return roundTrips.get();
    }

    /** The round trips of each marked transaction that has ended. */
    public List<Integer> markedTransactions() {
        return List.copyOf(marked);
    }

    /** Makes the database's new sessions tell their clients of each query. */
    public static void revealQueries(TestDatabase database) {
        for (String setting : List.of("session_preload_libraries = auto_explain", "auto_explain.log_min_duration = 0",
            "auto_explain.log_nested_statements = on", "auto_explain.log_level = notice")) {
            database.execute("alter database \"" + database.name() + "\" set " + setting);
        }
    }

    /** The number of revealed queries of each marked transaction that has ended. */
    public List<Integer> queriesOfMarked() {
        return List.copyOf(queriesOfMarked);
    }

    private void acceptAll() throws IOException {
        while (!listener.isClosed()) {
            Socket client = listener.accept();
            Socket server = new Socket(InetAddress.getLoopbackAddress(), targetPort);
            client.setTcpNoDelay(true);
            server.setTcpNoDelay(true);
            open.add(client);
            open.add(server);
            Turn turn = new Turn();
            start(() -> pump(client, server, turn::clientSpeaks));
            start(() -> pump(server, client, turn::serverSpeaks));
        }
    }

    /** Which side of a connection sends. */
    private final class Turn {
        private boolean clientSpoke;
        private int ofTransaction;
        private int queries;
        private boolean isMarked;

        synchronized void clientSpeaks(String bytes) {
            if (!clientSpoke) {
                roundTrips.incrementAndGet();
                ofTransaction++;
            }
            clientSpoke = true;
            isMarked |= bytes.contains(MARK);
        }

        synchronized void serverSpeaks(String bytes) {
            clientSpoke = false;
            isMarked |= bytes.contains(MARK);
            queries += (int) PLAN.matcher(bytes).results().count();
            if (bytes.endsWith(IDLE)) {
                if (isMarked) {
                    marked.add(ofTransaction);
                    queriesOfMarked.add(queries);
                }
                ofTransaction = 0;
                queries = 0;
                isMarked = false;
            }
        }
    }

    private void pump(Socket from, Socket to, Consumer<String> count) {
        try (from; to) {
            InputStream in = from.getInputStream();
            OutputStream out = to.getOutputStream();
            byte[] buffer = new byte[64 * 1024];
            String unsent = "";
            for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
                unsent += new String(buffer, 0, read, StandardCharsets.ISO_8859_1);
                // an early answer to BEGIN would look like the end of a round trip
                if (!unsent.equals(BEGIN)) {
                    count.accept(unsent);
                    out.write(unsent.getBytes(StandardCharsets.ISO_8859_1));
                    unsent = "";
                }
            }
        } catch (IOException closed) {
            // the other side has closed the connection
        } finally {
            open.remove(from);
            open.remove(to);
        }
    }

    private interface Work {
        void run() throws IOException;
    }

    private static void start(Work work) {
        Thread thread = new Thread(() -> {
            try {
                work.run();
            } catch (IOException closed) {
                // the proxy has stopped
            }
        }, "counting-proxy");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() throws IOException {
        listener.close();
        for (Socket socket : open) {
            socket.close();
        }
    }
}
