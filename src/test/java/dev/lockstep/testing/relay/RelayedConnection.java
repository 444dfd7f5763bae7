package dev.lockstep.testing.relay;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** One connection of a {@link CommitRelay}. One thread forwards the requests, and another the answers. */
final class RelayedConnection {
    /** The codes with which a client asks for SSL or GSS. */
    private static final Set<Integer> ENCRYPTIONS = Set.of(80_877_103, 80_877_104);
    private static final int LONGEST_TEXT = 4 << 20;

    private final CommitRelay relay;
    private final Socket client;
    private final Socket server;
    private final DataInputStream fromClient;
    private final DataOutputStream toClient;
    private final DataInputStream fromServer;
    private final DataOutputStream toServer;
    private final Map<String, String> statements = new HashMap<>();
    private final StringBuilder transaction = new StringBuilder();
    /** The commit that the next answer belongs to. */
    private volatile Optional<AimedCommit> sent = Optional.empty();

    RelayedConnection(CommitRelay relay, Socket client, Socket server) throws IOException {
        this.relay = relay;
        this.client = client;
        this.server = server;
        client.setTcpNoDelay(true);
        server.setTcpNoDelay(true);
        fromClient = new DataInputStream(new BufferedInputStream(client.getInputStream()));
        toClient = new DataOutputStream(new BufferedOutputStream(client.getOutputStream()));
        fromServer = new DataInputStream(new BufferedInputStream(server.getInputStream()));
        toServer = new DataOutputStream(new BufferedOutputStream(server.getOutputStream()));
    }

    void forward() {
        start(() -> {
            try {
                forwardStartup();
                start(this::forwardAnswers);
                forwardRequests();
            } finally {
                // PostgreSQL still runs what it has got, and then ends the session
                close(client);
                server.shutdownOutput();
            }
        });
    }

    private void forwardStartup() throws IOException {
        byte[] body = fromClient.readNBytes(fromClient.readInt() - Integer.BYTES);
        if (ENCRYPTIONS.contains(ByteBuffer.wrap(body).getInt())) {
            toClient.writeByte('N');
            toClient.flush();
            forwardStartup();
        } else {
            toServer.writeInt(body.length + Integer.BYTES);
            toServer.write(body);
            toServer.flush();
        }
    }

    private void forwardRequests() throws IOException {
        while (true) {
            WireMessage request = WireMessage.read(fromClient);
            String sql = sqlOf(request);
            if (sql.strip().equalsIgnoreCase("commit")) {
                forwardCommit(WireMessage.readThrough("SQ", new ArrayList<>(List.of(request)), fromClient));
            } else {
                note(request.type() == 'B' ? sql + request.body() : sql);
                request.write(toServer);
                if (fromClient.available() == 0) {
                    toServer.flush();
                }
            }
        }
    }

    /** The SQL that a request runs, if any. */
    private String sqlOf(WireMessage request) {
        if (request.type() == 'P') {
            statements.put(request.string(0), request.string(1));
        }
        return switch (request.type()) {
            case 'B' -> statements.getOrDefault(request.string(1), "");
            case 'Q' -> request.string(0);
            default -> "";
        };
    }

    private void forwardCommit(List<WireMessage> request) throws IOException {
        Optional<AimedCommit> aimed = relay.catchCommit(textOfTransaction());
        aimed.ifPresentOrElse(this::beforeCommit, () -> pause(relay.delay()));
        sent = aimed;
        try {
            WireMessage.send(request, toServer);
        } catch (IOException e) {
            aimed.ifPresent(AimedCommit::end);
            throw e;
        }
    }

    private void beforeCommit(AimedCommit commit) {
        switch (commit.fate()) {
            case SLOW -> commit.hold();
            case LOST -> close();
            case LANDS_AFTER_BREAK -> {
                close(client);
                commit.hold();
            }
            default -> { }
        }
    }

    private void forwardAnswers() throws IOException {
        try {
            while (true) {
                WireMessage answer = WireMessage.read(fromServer);
                Optional<AimedCommit> aimed = sent;
                if (aimed.isPresent()) {
                    afterCommit(aimed.get(), WireMessage.readThrough("Z", new ArrayList<>(List.of(answer)), fromServer));
                } else {
                    forwardAnswer(answer);
                }
            }
        } finally {
            close();
            sent.ifPresent(AimedCommit::end);
        }
    }

    private void forwardAnswer(WireMessage answer) throws IOException {
        if (answer.type() == 'D') {
            note(answer.body());
        } else if (answer.type() == 'Z' && answer.body().equals("I")) {
            endTransaction();
        }
        answer.write(toClient);
        if (fromServer.available() == 0) {
            toClient.flush();
        }
    }

    private void afterCommit(AimedCommit commit, List<WireMessage> answer) throws IOException {
        try {
            sent = Optional.empty();
            endTransaction();
            switch (commit.fate()) {
                case ANSWERED_LATE -> commit.hold();
                case FOLLOWED_BY_OUTAGE -> relay.duringOutage(commit::hold);
                case ANSWER_LOST -> close();
                default -> { }
            }
            WireMessage.send(answer, toClient);
        } finally {
            commit.end();
        }
    }

    private synchronized void note(String text) {
        if (transaction.length() < LONGEST_TEXT) {
            transaction.append(text);
        }
    }

    private synchronized String textOfTransaction() {
        return transaction.toString();
    }

    private synchronized void endTransaction() {
        transaction.setLength(0);
    }

    /** Simulates network latency. It does not wait for a condition of a test. */
    private static void pause(Duration delay) {
        if (!delay.isZero()) {
            AimedCommit slow = new AimedCommit(Fate.SLOW, any -> true);
            slow.releaseAfter(delay).hold();
        }
    }

    void close() {
        close(client);
        close(server);
        relay.forget(this);
    }

    private static void close(Socket socket) {
        try {
            socket.close();
        } catch (IOException closed) {
            // the socket is no longer needed
        }
    }

    interface Work {
        void run() throws IOException;
    }

    static void start(Work work) {
        Thread thread = new Thread(() -> {
            try {
                work.run();
            } catch (IOException closed) {
                // one side has closed its connection
            }
        }, "commit-relay");
        thread.setDaemon(true);
        thread.start();
    }
}
