package dev.lockstep.platform.security;

/** What a caller must be allowed to do to call a route (contract section G). */
public enum AccessLevel {
    /** Open to everybody, without a token. */
    PUBLIC,
    /** Shows nothing but the caller itself, and changes no data. */
    ANY_ROLE,
    /** Reads and changes nothing. */
    READ_ONLY,
    /** Pushes messages, and returns nothing about the messages of others. */
    WRITE_ONLY,
    /** Consumes messages, or changes data that the caller works with. */
    READ_WRITE,
    /** Removes data that others rely on, or controls the server. */
    ADMIN
}
