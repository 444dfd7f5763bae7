package dev.lockstep.model;

import static dev.lockstep.model.Judge.require;

import dev.lockstep.model.Letters.Place;
import dev.lockstep.model.Task.Retries;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The status of a job, and what its cancellation does. */
final class JobRules {
    /** The first state that a group has is that of the job. A group that does not count has none. */
    private static final List<String> STATES = List.of("running", "retrying", "waiting", "settled", "none");

    private final Model queue;
    /** Partition and offset of the stored messages that were cancelled. */
    private final Set<String> cancelled = new TreeSet<>();
    /** For a replay, the number of the last push before it. */
    private final Map<String, Integer> replayedAfter = new HashMap<>();
    /** By partition, the id that the last cancellation has freed. */
    private final Map<String, String> freed = new HashMap<>();
    private int lastPush;

    JobRules(Model queue) {
        this.queue = queue;
    }

    void pushed(Message message) {
        lastPush = message.number();
    }

    void replayed(Message stored) {
        replayedAfter.put(place(stored), lastPush);
    }

    boolean isCancelled(Message message) {
        return isCancelled(message.partition(), message.offset());
    }

    boolean isCancelled(String partition, long offset) {
        return cancelled.contains(partition + "/" + offset);
    }

    Optional<String> freedId(String partition) {
        return Optional.ofNullable(freed.get(partition));
    }

    private static String place(Message message) {
        return message.partition() + "/" + message.offset();
    }

    /** A dead letter does not keep the instant of its push, so nothing says whether it is newer than another message with its id. */
    boolean isUnambiguous(String partition, String id) {
        List<Message> named = named(partition, id).toList();
        return named.size() < 2 || named.stream().allMatch(message -> queue.delayed.contains(message) || isStored(message));
    }

    private Stream<Message> named(String partition, String id) {
        Stream<Message> removed = queue.groups.stream().flatMap(queue.letters::filed).filter(message -> !isStored(message)).distinct();
        return Stream.of(queue.partitions.get(partition).stored.values().stream(), queue.delayed.stream(), removed).flatMap(some -> some)
            .filter(message -> message.partition().equals(partition) && message.id().equals(id) && !isCancelled(message));
    }

    private Optional<Message> newest(String partition, String id) {
        return named(partition, id).max(Comparator.<Message>comparingInt(one -> replayedAfter.getOrDefault(place(one), one.number()))
            .thenComparing(Message::isReplay).thenComparingLong(Message::offset));
    }

    private boolean isStored(Message message) {
        return queue.partitions.get(message.partition()).stored.containsKey(message.offset());
    }

    private boolean isDead(Message message) {
        return queue.groups.stream().anyMatch(group -> queue.letters.isFiled(Place.of(group, message)));
    }

    private List<Reader> readers(Message message) {
        return isStored(message) ? List.copyOf(queue.partitions.get(message.partition()).readers.values()) : List.of();
    }

    /** The states that a message may have in one group. */
    private Set<String> states(Reader reader, Message message) {
        Task task = reader.open.get(message.offset());
        if (task == null) {
            if (!message.groups().contains(reader.group) || reader.missed.contains(message.offset())) {
                return Set.of("none");
            }
            // an expired message waits until a pop comes to it
            return reader.unfiled().anyMatch(message::equals) ? Set.of("retrying", "waiting", "settled", "none") : Set.of("settled");
        }
        if (reader.isLeased(task)) {
            return Set.of("running");
        }
        if (reader.shared && task.retries.failures() > 0) {
            return Set.of("retrying");
        }
        if (task.wasDelivered || task.mayHaveAttempt || task == reader.first() && !reader.retries.equals(Retries.NONE)) {
            return Set.of("retrying", "waiting");
        }
        // the consumers without a group are known on a partition from their first pop on
        return reader.group.equals(Model.NO_GROUP) && reader.furthest < 0 ? Set.of("waiting", "none") : Set.of("waiting");
    }

    void status(String partition, String id, String state) {
        Set<String> allowed = newest(partition, id).map(this::states).orElse(Set.of("absent"));
        require(allowed.contains(state), "%s is %s, and not one of %s", id, state, allowed);
    }

    private Set<String> states(Message message) {
        if (queue.delayed.contains(message)) {
            return Set.of("delayed");
        }
        if (isDead(message)) {
            return Set.of("dead");
        }
        Set<String> firsts = Set.of("none");
        for (Reader reader : readers(message)) {
            Set<String> next = new HashSet<>();
            for (String first : firsts) {
                states(reader, message).forEach(own -> next.add(STATES.get(Math.min(STATES.indexOf(first), STATES.indexOf(own)))));
            }
            firsts = next;
        }
        return Set.copyOf(firsts.stream().map(state -> state.equals("none") ? "waiting" : state).toList());
    }

    /** @param consumerRuns whether a consumer may have prefetched any message, or still be settling it */
    void cancel(String partition, String id, String outcome, boolean consumerRuns) {
        Optional<Message> found = newest(partition, id);
        require(found.isEmpty() == outcome.equals("absent"), "the cancellation of %s is %s", found, outcome);
        if (found.isEmpty()) {
            return;
        }
        Message message = found.get();
        List<Set<String>> states = readers(message).stream().map(reader -> states(reader, message)).toList();
        boolean runs = states.contains(Set.of("running"));
        boolean isAllowed = switch (outcome) {
            case "running" -> runs || consumerRuns && isStored(message);
            case "finished" -> !runs && (isDead(message) || states.stream().anyMatch(some -> some.contains("settled")));
            default -> outcome.equals("cancelled") && !runs && !isDead(message) && !states.contains(Set.of("settled"));
        };
        require(isAllowed, "the cancellation of %s is %s, but its groups have %s", message, outcome, states);
        if (outcome.equals("cancelled")) {
            remove(message);
        }
    }

    private void remove(Message message) {
        Model.Partition partition = queue.partitions.get(message.partition());
        partition.ids.remove(message.id());
        freed.put(message.partition(), message.id());
        if (queue.delayed.remove(message)) {
            return;
        }
        cancelled.add(place(message));
        partition.stored.put(message.offset(), message.sentTo(Set.of()));
        for (Reader reader : partition.readers.values()) {
            List<Task> gone = reader.tasks(task -> task.offset() == message.offset());
            // of a batch in which several messages have failed, it may be the last
            boolean mayBeBlamed = reader.blamed == null && gone.stream().anyMatch(task -> task.wasDelivered);
            reader.drop(gone);
            if (mayBeBlamed && !reader.retries.equals(Retries.NONE) && queue.either()) {
                reader.forgive();
            }
            queue.letters.forgetExpiry(Place.of(reader.group, message));
        }
    }

    @Override
    public String toString() {
        return cancelled.toString();
    }
}
