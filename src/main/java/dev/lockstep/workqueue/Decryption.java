package dev.lockstep.workqueue;

import dev.lockstep.claim.ClaimDecision;
import dev.lockstep.claim.Claims.MessageRow;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** Decrypts the next jobs of a cursor before one transaction hands them out, so that it can pass those that no key of this node opens. */
@NullMarked
final class Decryption {
    private final Function<List<Long>, List<MessageRow>> reader;
    private final BiPredicate<Item, Boolean> hasMemory;
    private final long wanted;
    private final long maxBytes;
    private final long began = System.nanoTime();
    private final Set<Long> tried = new HashSet<>();
    private final Set<Long> unreadable = new HashSet<>();
    private final Map<Long, MessageRow> decrypted = new HashMap<>();

    /** The pops take at most so many jobs, and so many bytes. {@code hasMemory} is asked for each job, and told whether it is the first. */
    Decryption(Function<List<Long>, List<MessageRow>> reader, BiPredicate<Item, Boolean> hasMemory, long wanted, long bytes) {
        this.reader = reader;
        this.hasMemory = hasMemory;
        this.wanted = wanted;
        this.maxBytes = Math.max(bytes, ClaimDecision.MAX_BATCHED_BYTES);
    }

    /** Decrypts up to so many jobs whose turn it is. Returns false if unreadable ones leave too few, so that more should be read. */
    boolean findsEnough(HandOutDecision decision, long most) {
        if (!decision.hasEncrypted()) {
            return true;
        }
        HandOutDecision trial = decision.passing(unreadable);
        List<Item> next = new ArrayList<>();
        long bytes = 0;
        while (next.size() < most && bytes < maxBytes
            && next.addAll(trial.take(1, maxBytes, item -> hasMemory.test(item, next.isEmpty())))) {
            bytes += next.getLast().bytes();
        }
        List<Long> untried = next.stream().filter(Item::isEncrypted).map(Item::offset).filter(offset -> !tried.contains(offset)).toList();
        tried.addAll(untried);
        int known = unreadable.size();
        for (MessageRow row : untried.isEmpty() ? List.<MessageRow>of() : reader.apply(untried)) {
            if (row.isReadable()) {
                decrypted.put(row.offset(), row);
            } else {
                unreadable.add(row.offset());
            }
        }
        return unreadable.size() == known || next.stream().filter(this::allows).count() >= wanted;
    }

    /** Whether a job may be handed out. */
    boolean allows(Item item) {
        return !item.isEncrypted() || (tried.contains(item.offset()) && !unreadable.contains(item.offset()));
    }

    /** The time since the search for readable jobs began. */
    Duration took() {
        return Duration.ofNanos(System.nanoTime() - began);
    }

    Set<Long> unreadable() {
        return unreadable;
    }

    /** By their offsets. */
    Map<Long, MessageRow> decrypted() {
        return decrypted;
    }
}
