package dev.lockstep.workqueue;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/** The messages that a pop has read from the log, a page for each priority. Each mark stands just before what is left of its page. */
@NullMarked
final class LogPages {
    /** Lower than any priority. */
    static final int NONE = -1;

    private final NavigableMap<Integer, Deque<Item>> pages = new TreeMap<>(Comparator.reverseOrder());
    private final List<Long> readTo;
    private final long end;

    /**
     * @param readTo for each priority, the offset up to which its page has all waiting messages
     * @param end the last offset that may be handed out
     */
    LogPages(List<Long> readTo, long end) {
        this.readTo = readTo;
        this.end = end;
    }

    /** Messages must be added in the order of their offsets. */
    void add(Item item) {
        pages.computeIfAbsent(item.priority(), _ -> new ArrayDeque<>()).add(item);
    }

    /** Removes the first message of a page. */
    void pass(Item first) {
        Deque<Item> page = Objects.requireNonNull(pages.get(first.priority()));
        page.removeFirst();
        if (page.isEmpty()) {
            pages.remove(first.priority());
        }
    }

    /** Of the first messages of all pages, returns the most urgent one that meets a condition. */
    Optional<Item> first(Predicate<Item> condition) {
        for (Deque<Item> page : pages.values()) {
            if (condition.test(page.getFirst())) {
                return Optional.of(page.getFirst());
            }
        }
        return Optional.empty();
    }

    /** The waiting message with the lowest offset, if it was read. */
    Optional<Item> oldest() {
        long offset = lowestMark() + 1;
        return first(item -> item.offset() == offset);
    }

    /** The highest priority whose next message may not have been read, or {@link #NONE}. */
    int highestUnread() {
        int priority = readTo.size() - 1;
        while (priority > NONE && (readTo.get(priority) >= end || pages.containsKey(priority))) {
            priority--;
        }
        return priority;
    }

    List<Long> marks() {
        List<Long> marks = new ArrayList<>(readTo);
        pages.forEach((priority, page) -> marks.set(priority, page.getFirst().offset() - 1));
        return marks;
    }

    long lowestMark() {
        return Collections.min(marks());
    }
}
