package dev.lockstep.kv;

import com.fasterxml.jackson.annotation.JsonInclude;
import jakarta.ws.rs.GET;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Operations on locks, and their results. */
@NullMarked
public final class LockOperations {
    private LockOperations() {
    }

    /** What an operation does with a lock. */
    public enum Action { ACQUIRE, RENEW, RELEASE, GET }

    /**
     * An operation.
     *
     * @param owner the name of the holder, null if it has none
     * @param permits how many may hold the lock at once
     * @param slot the place of the permit among them
     * @param token the version of the permit's key
     */
    public record Operation(Action action, String name, long ttlSeconds, @Nullable String owner, int permits, int slot, long token) {
    }

    /** A holder of a permit. The fields behind {@code owner} are only there in the result of a {@code get}. */
    public record Holder(int slot, @Nullable String owner, @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Long token,
            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String since,
            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String expiresAt,
            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String renewedAt) {
    }

    /** The KV operation that fails once the permit is lost, for steps that must only commit with the lock. */
    public record Guard(String op, String ns, String key, long expect, boolean required) {
    }

    /** The result of an operation: it has one of {@code acquired}, {@code renewed}, {@code released} and {@code held}. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Result(int index, String op, String name, @Nullable Boolean acquired, @Nullable Boolean already,
            @Nullable Boolean renewed, @Nullable Boolean released, @Nullable Boolean held, @Nullable String reason, @Nullable Integer slot,
            @Nullable Long token, @Nullable String owner, @Nullable Guard guard, @Nullable List<Holder> holders) {
    }
}
