package dev.lockstep.platform.security;

import java.util.Locale;

/** The roles that a token can give (contract section G). */
enum Role {
    ADMIN, READ_WRITE, READ_ONLY, WRITE_ONLY,
    /** Exists only with a pattern. */
    CONSUME;

    /** Its standard name. */
    String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    boolean may(AccessLevel level) {
        return switch (level) {
            case PUBLIC, ANY_ROLE -> true;
            case READ_ONLY -> this == READ_ONLY || may(AccessLevel.READ_WRITE);
            case WRITE_ONLY -> this == WRITE_ONLY || may(AccessLevel.READ_WRITE);
            case READ_WRITE -> this == ADMIN || this == READ_WRITE;
            case ADMIN -> this == ADMIN;
        };
    }
}
