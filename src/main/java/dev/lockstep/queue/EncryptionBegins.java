package dev.lockstep.queue;

import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** CDI event, within the transaction: the encryption of a queue is being turned on. An observer may refuse that. */
@NullMarked
public record EncryptionBegins(UUID tenant, String queue) {
}
