package dev.lockstep.testing.relay;

import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.ServerProcess;
import dev.lockstep.testing.TestDatabase;

/**
 * A server with the scripted handlers that reaches its database through a {@link CommitRelay}. Tests read the database directly. List a
 * class that uses it in {@code FaultyCommitsIT}.
 */
public final class RelayedServer {
    private static ServerProcess server;
    private static CommitRelay relay;

    static {
        Runtime.getRuntime().addShutdownHook(new Thread(RelayedServer::close));
    }

    private RelayedServer() {}

    /** Starts the server if it is not running. */
    public static synchronized ServerProcess server() {
        if (server == null) {
            TestDatabase database = TestDatabase.create("relayed");
            if (relay == null) {
                relay = CommitRelay.to(database.port());
            }
            server = ServerProcess.named("relayed").running(LockstepArchive.fileWith("dev.lockstep.worker.scripted")).on(database)
                .with("LOCKSTEP_PG_PORT", Integer.toString(relay.port()));
            server.start();
        }
        return server;
    }

    public static synchronized CommitRelay relay() {
        server();
        return relay;
    }

    public static synchronized void close() {
        try (ServerProcess ending = server) {
            server = null;
        }
    }
}
