package dev.lockstep.platform.security;

import dev.lockstep.testing.JwksServer;
import dev.lockstep.testing.ServerProcess;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

/** A server with tokens and tenants. It starts once for all tests. */
class SecurityIT implements RoleMatrix, TenantSeparation, TenantLists, ProducerNames, KeyRotation, QueueLimits,
    ConsoleOfReaders, BehindProxy, ConfiguredInputLimits, MessagingTokens {
    private static JwksServer provider;
    private static ServerProcess server;

    @BeforeAll
    static void start() {
        provider = new JwksServer();
        server = ServerProcess.named("security")
                .with("JWT_ENABLED", "true").with("JWT_ALGORITHM", "auto").with("JWT_SECRET", TestCaller.SECRET).with("JWT_JWKS_URL",
                    provider.url())
                .with("QUEEN_TENANCY_HEADER", "true").with("QUEEN_KV_TRUSTED_PROXY", "1")
                .with("LOCKSTEP_METRICS_INTERVAL_S", "1")
                .with("LOCKSTEP_MAX_QUEUES", Integer.toString(QueueLimits.MOST)).with("LOCKSTEP_MAX_GROUPS", Integer.toString(QueueLimits.MOST))
                .with("QUEEN_MAX_BODY_BYTES", Integer.toString(RoleMatrix.LONGEST_BODY));
        LIMITS.forEach(server::with);
        server.start();
    }

    @AfterAll
    static void stop() {
        server.close();
        provider.close();
    }

    @Override
    public ServerProcess server() {
        return server;
    }

    @Override
    public JwksServer provider() {
        return provider;
    }
}
