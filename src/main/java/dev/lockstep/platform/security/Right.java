package dev.lockstep.platform.security;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/** What a call needs on a queue, or on a namespace of keys. */
@NullMarked
public enum Right {
    /** Reads the queue's options, or says what they are already. */
    OPTIONS(Role.READ_ONLY, Role.WRITE_ONLY, Role.CONSUME),
    PUSH(Role.WRITE_ONLY),
    CONSUME(Role.CONSUME),
    READ(Role.READ_ONLY),
    /** Lets a timer wait for the queue's messages, and so learns what becomes of them. */
    AWAIT(Role.READ_ONLY, Role.CONSUME),
    OPERATE(Role.READ_WRITE),
    ADMINISTER(Role.ADMIN);

    @SuppressWarnings("ImmutableEnumChecker")
    private final List<Role> least;

    Right(Role... least) {
        this.least = List.of(least);
    }

    /** The smallest roles that give it. */
    List<Role> least() {
        return least;
    }

    boolean isGivenBy(Role role) {
        return role == Role.ADMIN || (role == Role.READ_WRITE && this != ADMINISTER) || least.contains(role);
    }

    /** What a route of this level needs on its queue. */
    static Right of(AccessLevel level) {
        return switch (level) {
            case PUBLIC, ANY_ROLE -> OPTIONS;
            case READ_ONLY -> READ;
            case WRITE_ONLY -> PUSH;
            case READ_WRITE -> OPERATE;
            case ADMIN -> ADMINISTER;
        };
    }
}
