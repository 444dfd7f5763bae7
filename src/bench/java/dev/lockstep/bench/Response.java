package dev.lockstep.bench;

import java.nio.charset.StandardCharsets;

/**
 * An HTTP response.
 *
 * @param status the HTTP status
 * @param body the body; empty if there was none
 */
record Response(int status, byte[] body) {

    /** Fails unless the response has this status. */
    Response expect(int expected) {
        if (status != expected) {
            throw new IllegalStateException("answered " + status + " instead of " + expected + ": " + text());
        }
        return this;
    }

    /** Fails if the body contains this text (ASCII). Responses have no whitespace between tokens. */
    Response without(String words) {
        if (contains(words)) {
            throw new IllegalStateException("answered " + text());
        }
        return this;
    }

    private boolean contains(String words) {
        byte first = (byte) words.charAt(0);
        for (int i = 0; i <= body.length - words.length(); i++) {
            if (body[i] == first && standsAt(i, words)) {
                return true;
            }
        }
        return false;
    }

    private boolean standsAt(int at, String words) {
        for (int i = 1; i < words.length(); i++) {
            if (body[at + i] != words.charAt(i)) {
                return false;
            }
        }
        return true;
    }

    String text() {
        return new String(body, StandardCharsets.UTF_8);
    }
}
