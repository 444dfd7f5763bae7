package dev.lockstep.operations;

import dev.lockstep.testing.ServerProcess;
import org.junit.jupiter.api.BeforeAll;

/** Operations on a server with a key whose cleanups run several times a second. */
class OperationsIT implements EncryptionAtRest, EncryptedDeadLetters, MaintenanceModes, Pauses, MessageRetention, RetentionBatches,
        MemoryBudget, PurgesAndArchive, PayloadsWithoutKey, LastingEncryption {
    private static ServerProcess server;

    @BeforeAll
    static void start() {
        server = ServerProcess.shared();
    }

    @Override
    public ServerProcess server() {
        return server;
    }
}
