package dev.lockstep.timer;

import dev.lockstep.platform.json.PayloadText;

/**
 * A timer's payload as the JSON text a message or a dead letter carries (contract section D.3).
 *
 * <p>Bytes that a push would take as a payload stay as they are. Of the rest a message shows text as a JSON string, and bytes that
 * are no UTF-8 as {@code {"_raw_b64": "<base64>"}}, so that none is lost; a dead letter shows all the rest in that form.
 */
public final class TimerPayload {
    private TimerPayload() {
    }

    static String ofMessage(byte[] payload) {
        return PayloadText.of(payload);
    }

    public static String ofDeadLetter(byte[] payload) {
        return PayloadText.jsonOrRaw(payload);
    }
}
