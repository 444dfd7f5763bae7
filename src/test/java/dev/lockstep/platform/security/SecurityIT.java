package dev.lockstep.platform.security;

import dev.lockstep.testing.CountingProxy;
import dev.lockstep.testing.JwksServer;
import dev.lockstep.testing.ServerProcess;
import dev.lockstep.testing.TestDatabase;
import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

/** A server with tokens and tenants. It starts once for all tests. */
class SecurityIT implements RoleMatrix, TenantSeparation, TenantLists, ProducerNames, KeyRotation, QueueLimits,
    ConsoleOfReaders, BehindProxy, ConfiguredInputLimits, MessagingTokens, RightsOnAllRoutes, RightsOnQueues, RandomRights,
    LibrariesWithLeastRights, IdentityProvider {
    private static JwksServer provider;
    private static CountingProxy wire;
    private static ServerProcess server;
    private static IdentityProvider.WithoutKeys withoutKeys;

    @BeforeAll
    static void start() {
        provider = new JwksServer();
        provider.respond(500, "down");
        TestDatabase database = TestDatabase.create("security");
        wire = CountingProxy.to(database.port());
        server = ServerProcess.named("security").on(database).with("LOCKSTEP_PG_PORT", Integer.toString(wire.port()))
                .with("JWT_ENABLED", "true").with("JWT_ALGORITHM", "auto").with("JWT_SECRET", TestCaller.SECRET).with("JWT_JWKS_URL",
                    provider.url()).with("JWT_ISSUER", "*").with("JWT_AUDIENCE", "*")
                .with("QUEEN_TENANCY_HEADER", "true").with("QUEEN_KV_TRUSTED_PROXY", "1")
                .with("LOCKSTEP_METRICS_INTERVAL_S", "1").with("LOCKSTEP_JWT_QUEUE_ROLES", "true")
                .with("LOCKSTEP_MAX_QUEUES", Integer.toString(QueueLimits.MOST)).with("LOCKSTEP_MAX_GROUPS", Integer.toString(QueueLimits.MOST))
                .with("QUEEN_MAX_BODY_BYTES", Integer.toString(RoleMatrix.LONGEST_BODY));
        LIMITS.forEach(server::with);
        server.withApiDocument().start();
        withoutKeys = IdentityProvider.callUntilItIsUp(server, provider);
    }

    @AfterAll
    static void stop() throws IOException {
        server.close();
        wire.close();
        provider.close();
    }

    @Override
    public ServerProcess server() {
        return server;
    }

    @Override
    public CountingProxy wire() {
        return wire;
    }

    @Override
    public WithoutKeys withoutKeys() {
        return withoutKeys;
    }

    @Override
    public JwksServer provider() {
        return provider;
    }
}
