package dev.lockstep.testing;

import dev.lockstep.worker.mapping.OwnMapperHandler;
import dev.lockstep.worker.passing.PassingHandler;
import java.nio.file.Path;
import java.util.Map;

/**
 * A server with tokens, tenants and the further cells {@code eu} and {@code us}. It hides payloads from callers that may only read, and
 * logs each entry also as JSON.
 */
public final class TokensAndCells {
    private static ServerProcess server;

    static {
        Runtime.getRuntime().addShutdownHook(new Thread(TokensAndCells::close));
    }

    private TokensAndCells() {}

    /** Starts it if it does not run. */
    public static synchronized ServerProcess server() {
        if (server == null) {
            TestDatabase database = TestDatabase.create("cells");
            database.execute(PassingHandler.TABLE);
            Path war = LockstepArchive.fileWith(LockstepArchive.built(), OwnMapperHandler.class.getPackageName(),
                PassingHandler.class.getPackageName());
            server = ServerProcess.named("cells").running(war).on(database)
                .with("LOCKSTEP_CELLS", "eu, us").with("QUEEN_TENANCY_HEADER", "true").with("QUEEN_KV_TRUSTED_PROXY", "1")
                .with("JWT_ENABLED", "true").with("JWT_SECRET", Tokens.SECRET).with("LOCKSTEP_JWT_READ_ONLY_PAYLOADS", "false")
                .with("LOCKSTEP_JWT_QUEUE_ROLES", "true").with("LAUNCHER_JSON_LOG", "INFO");
            server.start();
        }
        return server;
    }

    public static String adminToken() {
        return Tokens.secret("HS256", Tokens.SECRET).of(Map.of("role", "admin"));
    }

    public static synchronized void close() {
        try (ServerProcess ending = server) {
            server = null;
        }
    }
}
