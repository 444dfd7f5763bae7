package dev.lockstep.bundle;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A member that is open or dead, and the key of its row.
 *
 * @param table {@code partition}, {@code delay}, {@code timer}, {@code buffer}, {@code intake} or {@code dead}
 * @param owner the id of its partition; in the intake that of its queue
 * @param number its offset; in the buffer and the intake the id of its row
 * @param name the key of a timer, or the id of a delayed message or a dead letter
 */
@NullMarked
record Member(String table, String queue, @Nullable Long owner, @Nullable Long number, @Nullable String name,
              @Nullable String transactionId) {
}
