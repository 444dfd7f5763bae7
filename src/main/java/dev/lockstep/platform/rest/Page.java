package dev.lockstep.platform.rest;

/** The part of a list that is asked for. */
public record Page(long limit, long offset) {
    /** Payloads that one list shows; the message that crosses this limit is the last with its payload. */
    public static final long PAYLOAD_BYTES = 4L * 1024 * 1024;

    /**
     * From query parameters; a number outside the bounds counts as the nearest one inside.
     *
     * @throws dev.lockstep.platform.error.Refusal bad_request when one of them is not an integer
     */
    public static Page of(String limit, String offset, int defaultLimit, int maxLimit) {
        return new Page(Parameters.limit(limit, defaultLimit, maxLimit), Math.max(Parameters.number("offset", offset, 0), 0));
    }
}
