package dev.lockstep.internal;

import dev.lockstep.step.Ack;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Refuses different code of one application in one group of a queue, because each message would reach only one of them. */
@NullMarked
public final class SharedGroups {
    private record Group(String queue, String name) {
        @Override
        public String toString() {
            return (name.equals(Ack.QUEUE_MODE) ? "the default group" : "the group " + name) + " of the queue " + queue;
        }
    }

    private final String kind;
    private final Map<Group, Map<Object, String>> members = new LinkedHashMap<>();

    /** @param kind what the error calls a member, such as {@code method} */
    public SharedGroups(String kind) {
        this.kind = kind;
    }

    /**
     * @param group empty for the default group
     * @param code equal for members that do the same with a message, and so may compete
     */
    public void add(String queue, String group, Object code, String name) {
        members.computeIfAbsent(new Group(queue, group.isEmpty() ? Ack.QUEUE_MODE : group), _ -> new LinkedHashMap<>())
            .putIfAbsent(code, name);
    }

    /** Throws an {@link IllegalStateException} that names every shared group. */
    public void requireNone() {
        List<String> shared = members.entrySet().stream().filter(group -> group.getValue().size() > 1)
            .map(group -> group.getValue().values().stream().sorted().collect(Collectors.joining(" and ")) + " share " + group.getKey())
            .toList();
        if (!shared.isEmpty()) {
            throw new IllegalStateException(String.join("; ", shared) + ". Each would get only some of the messages. To share the work,"
                + " use one " + kind + " with concurrency. To give each all messages, give it a group of its own. A new group repeats"
                + " old messages or skips the backlog, so if this application has run before, follow"
                + " docs/upgrading.md#listeners-that-share-a-group");
        }
    }
}
