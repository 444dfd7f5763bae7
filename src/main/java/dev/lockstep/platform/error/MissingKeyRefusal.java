package dev.lockstep.platform.error;

import jakarta.ejb.ApplicationException;
import org.jspecify.annotations.NullMarked;

/** Refuses a payload that must be encrypted, on a node without a key. Another node may store it, so it is no fault of the message. */
@NullMarked
@ApplicationException(rollback = true)
public class MissingKeyRefusal extends Refusal {
    private static final long serialVersionUID = 1;

    public MissingKeyRefusal(String queue) {
        super(ErrorCode.RETRY, "a payload for the queue " + queue + " must be encrypted, and this node has no key."
            + " Start it with LOCKSTEP_ENCRYPTION_KEY");
    }
}
