package dev.lockstep.testing.relay;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Forwards connections to PostgreSQL, and gives chosen commits a {@link Fate}. A commit is chosen by the text of its transaction: the SQL,
 * the parameters and the rows.
 *
 * <pre>{@code
 * try (AimedCommit commit = relay.aim(Fate.SLOW, "order-17")) {
 *     var response = broker.pushAsync(…);
 *     commit.awaitCaught();
 *     …
 * }
 * }</pre>
 */
public final class CommitRelay implements AutoCloseable {
    private final ServerSocket listener;
    private final int targetPort;
    private final Set<RelayedConnection> open = ConcurrentHashMap.newKeySet();
    private final List<AimedCommit> aims = new CopyOnWriteArrayList<>();
    private final AtomicInteger outages = new AtomicInteger();
    private volatile Duration delay = Duration.ZERO;

    private CommitRelay(int targetPort) throws IOException {
        this.targetPort = targetPort;
        this.listener = new ServerSocket(0, 100, InetAddress.getLoopbackAddress());
    }

    /** Starts a relay on a free port that forwards to PostgreSQL on {@code targetPort}. */
    public static CommitRelay to(int targetPort) {
        try {
            CommitRelay relay = new CommitRelay(targetPort);
            RelayedConnection.start(relay::acceptAll);
            return relay;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The port that clients connect to. */
    public int port() {
        return listener.getLocalPort();
    }

    /** Aims at the next commit whose transaction contains all these texts. */
    public AimedCommit aim(Fate fate, String... texts) {
        return aim(fate, transaction -> Stream.of(texts).allMatch(transaction::contains));
    }

    /** Aims at the next commit whose transaction passes a test. Each character of its text is one byte. */
    public AimedCommit aim(Fate fate, Predicate<String> transaction) {
        AimedCommit commit = new AimedCommit(fate, transaction);
        aims.removeIf(AimedCommit::isOver);
        aims.add(commit);
        return commit;
    }

    /** Makes all other commits slow, until this is called with zero. */
    public void delayCommits(Duration each) {
        delay = each;
    }

    Duration delay() {
        return delay;
    }

    Optional<AimedCommit> catchCommit(String transaction) {
        for (AimedCommit commit : aims) {
            if (commit.catches(transaction)) {
                return Optional.of(commit);
            }
        }
        return Optional.empty();
    }

    /** Breaks all connections, and each new one until the code returns. */
    void duringOutage(Runnable code) {
        outages.incrementAndGet();
        try {
            open.forEach(RelayedConnection::close);
            code.run();
        } finally {
            outages.decrementAndGet();
        }
    }

    void forget(RelayedConnection connection) {
        open.remove(connection);
    }

    private void acceptAll() throws IOException {
        while (!listener.isClosed()) {
            Socket client = listener.accept();
            try {
                Socket server = new Socket(InetAddress.getLoopbackAddress(), targetPort);
                RelayedConnection connection = new RelayedConnection(this, client, server);
                open.add(connection);
                if (outages.get() > 0) {
                    connection.close();
                } else {
                    connection.forward();
                }
            } catch (IOException databaseIsDown) {
                client.close();
            }
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        aims.forEach(AimedCommit::release);
        open.forEach(RelayedConnection::close);
    }
}
