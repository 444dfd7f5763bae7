package dev.lockstep.model;

import static dev.lockstep.model.Judge.require;

import dev.lockstep.model.Letters.Place;
import dev.lockstep.model.Task.Retries;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The status of a job, and what its cancellation does. A job is all messages with one number: a push and its replays. */
final class JobRules {
    /** The first state that a group has is that of the job. A group that does not count has none. */
    private static final List<String> STATES = List.of("dead", "running", "retrying", "waiting", "settled", "none");
    private static final Set<String> FINISHED = Set.of("dead", "settled");
    private static final Set<String> AWAITED = Set.of("retrying", "waiting");
    /** The outcomes that a cancellation by a filter counts. */
    static final List<String> COUNTED = List.of("cancelled", "running", "finished");

    private final Model queue;
    /** Partition and offset of the stored messages that were cancelled. */
    private final Set<String> cancelled = new TreeSet<>();
    /** By partition, the id that the last cancellation has freed. */
    private final Map<String, String> freed = new HashMap<>();

    JobRules(Model queue) {
        this.queue = queue;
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

    /** Only a stored push keeps its instant. Without that, nothing says which of several jobs with one name is the newest. */
    boolean isUnambiguous(String partition, String id) {
        List<Message> named = named(partition, id).toList();
        List<Message> job = newest(partition, id);
        return job.size() == named.size() || !job.get(0).isReplay()
            && named.stream().allMatch(message -> message.isReplay() || queue.delayed.contains(message) || isStored(message));
    }

    private Stream<Message> named(String partition, String id) {
        Stream<Message> removed = queue.groups.stream().flatMap(queue.letters::filed).filter(message -> !isStored(message)).distinct();
        Stream<Message> stored = queue.partitions.get(partition).stored.values().stream().filter(message -> !isCancelled(message));
        return Stream.of(stored, queue.delayed.stream(), removed).flatMap(some -> some)
            .filter(message -> message.partition().equals(partition) && (message.id().equals(id) || message.firstId().equals(id)));
    }

    /** The messages of the newest job, oldest first. */
    private List<Message> newest(String partition, String id) {
        int number = named(partition, id).mapToInt(Message::number).max().orElse(0);
        return named(partition, id).filter(one -> one.number() == number).sorted(Comparator.comparingLong(Message::offset)).toList();
    }

    private boolean isStored(Message message) {
        return queue.partitions.get(message.partition()).stored.containsKey(message.offset());
    }

    private Stream<Reader> readers(String partition) {
        return queue.partitions.get(partition).readers.values().stream();
    }

    /** The states that a job may have in one group: those of the newest message that the group gets. */
    private Set<String> states(Reader reader, List<Message> job) {
        Set<String> states = Set.of("none");
        for (Message message : job) {
            Set<String> newer = new HashSet<>(states(reader, message));
            if (newer.remove("none")) {
                newer.addAll(states);
            }
            states = newer;
        }
        return states;
    }

    /** The states that a message may have in one group. */
    private Set<String> states(Reader reader, Message message) {
        Place place = Place.of(reader.group, message);
        if (queue.letters.isFiled(place) || isStored(message) && queue.letters.isGivenUp(place)) {
            return Set.of("dead");
        }
        Task task = reader.open.get(message.offset());
        if (task == null) {
            if (!isStored(message) || !message.groups().contains(reader.group) || reader.missed.contains(message.offset())) {
                return Set.of("none");
            }
            // an expired message waits until a pop comes to it
            if (queue.letters.isOwed(place)) {
                return Set.of("dead", "retrying", "waiting", "none");
            }
            return reader.unfiled().anyMatch(message::equals) ? Set.of("dead", "retrying", "waiting", "settled", "none")
                : Set.of("settled");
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
        Set<String> allowed = states(newest(partition, id));
        require(allowed.contains(state), "%s is %s, and not one of %s", id, state, allowed);
    }

    private Set<String> states(List<Message> job) {
        if (job.isEmpty()) {
            return Set.of("absent");
        }
        if (queue.delayed.containsAll(job)) {
            return Set.of("delayed");
        }
        Set<String> firsts = Set.of("none");
        for (Reader reader : readers(job.get(0).partition()).toList()) {
            Set<String> next = new HashSet<>();
            for (String first : firsts) {
                states(reader, job).forEach(own -> next.add(STATES.get(Math.min(STATES.indexOf(first), STATES.indexOf(own)))));
            }
            firsts = next;
        }
        return Set.copyOf(firsts.stream().map(state -> state.equals("none") ? "waiting" : state).toList());
    }

    /** @param consumerRuns whether a consumer may have prefetched any message, or still be settling it */
    void cancel(String partition, String id, String outcome, boolean consumerRuns) {
        List<Message> job = newest(partition, id);
        require(job.isEmpty() == outcome.equals("absent"), "the cancellation of %s is %s", job, outcome);
        if (job.isEmpty()) {
            return;
        }
        List<Set<String>> states = readers(partition).map(reader -> states(reader, job)).toList();
        boolean runs = readers(partition).anyMatch(reader -> job.stream().anyMatch(message -> reader.isLeased(message.offset())));
        boolean isAllowed = switch (outcome) {
            case "running" -> runs || consumerRuns && job.stream().anyMatch(this::isStored);
            case "finished" -> !runs && states.stream().flatMap(Set::stream).anyMatch(FINISHED::contains);
            default -> outcome.equals("cancelled") && !runs && states.stream().noneMatch(FINISHED::containsAll);
        };
        require(isAllowed, "the cancellation of %s is %s, but its groups have %s", job, outcome, states);
        if (outcome.equals("cancelled")) {
            remove(job, id);
        }
    }

    /** The messages that are stored or delayed. */
    Stream<Message> uncancelled() {
        return Stream.concat(queue.delayed.stream(), queue.partitions.values().stream().flatMap(one -> one.stored.values().stream())
            .filter(message -> !isCancelled(message)));
    }

    /** Each job that matches has the outcome of a single cancellation. One that no group waits for need not be counted. */
    void cancelAll(Predicate<Message> filter, List<Integer> counts) {
        List<List<Message>> jobs = uncancelled().filter(filter)
            .map(match -> named(match.partition(), match.firstId()).filter(one -> one.number() == match.number())
                .sorted(Comparator.comparingLong(Message::offset)).toList()).distinct().toList();
        List<String> outcomes = jobs.stream().map(this::anyOutcome).toList();
        require(counts.equals(COUNTED.stream().map(outcome -> Collections.frequency(outcomes, outcome)).toList()),
            "%s are %s, but the counts are %s", jobs, outcomes, counts);
        for (int i = 0; i < jobs.size(); i++) {
            if (outcomes.get(i).equals("cancelled")) {
                remove(jobs.get(i), jobs.get(i).get(0).firstId());
            }
        }
    }

    private String anyOutcome(List<Message> job) {
        List<Reader> readers = readers(job.get(0).partition()).toList();
        if (queue.delayed.containsAll(job)) {
            return "cancelled";
        }
        if (readers.stream().anyMatch(reader -> job.stream().anyMatch(message -> reader.isLeased(message.offset())))) {
            return "running";
        }
        List<Set<String>> ofJob = readers.stream().map(reader -> states(reader, job)).toList();
        List<Set<String>> ofMessages = readers.stream().flatMap(reader -> job.stream().map(message -> states(reader, message))).toList();
        boolean isOpen = readers.stream().anyMatch(reader -> job.stream().anyMatch(message -> reader.open.containsKey(message.offset())));
        List<String> allowed = new ArrayList<>();
        if (ofJob.stream().noneMatch(FINISHED::containsAll)) {
            allowed.add("cancelled");
        }
        if (ofJob.stream().flatMap(Set::stream).anyMatch(FINISHED::contains)
            && (isOpen || ofMessages.stream().flatMap(Set::stream).anyMatch(AWAITED::contains))) {
            allowed.add("finished");
        }
        if (ofMessages.stream().noneMatch(AWAITED::containsAll)) {
            allowed.add("uncounted");
        }
        int chosen = 0;
        while (chosen < allowed.size() - 1 && queue.either()) {
            chosen++;
        }
        return allowed.get(chosen);
    }

    private void remove(List<Message> job, String id) {
        String partition = job.get(0).partition();
        List<Message> left = job.stream().filter(message -> isStored(message) || queue.delayed.contains(message)).toList();
        if (left.stream().allMatch(Message::isReplay)) {
            queue.partitions.get(partition).originals.remove(id);
        }
        left.forEach(this::remove);
        freed.put(partition, id);
    }

    /** An abort ends the leases of a job that is not finished, unless that would hit an earlier job. Then it cancels the job. */
    void abort(String partition, String id, String outcome) {
        List<Message> job = newest(partition, id);
        Predicate<Task> isOfJob = task -> job.stream().anyMatch(message -> message.offset() == task.offset());
        List<Reader> running = readers(partition).filter(reader -> !reader.tasks(isOfJob.and(reader::isLeased)).isEmpty()).toList();
        running.forEach(Reader::mayShare);
        boolean hitsAnother = running.stream()
            .anyMatch(reader -> !reader.shared && !reader.tasks(isOfJob.and(reader::isLeased)).equals(List.of(reader.first())));
        List<Set<String>> states = readers(partition).map(reader -> states(reader, job)).toList();
        switch (outcome) {
            case "finished" -> require(states.stream().flatMap(Set::stream).anyMatch(FINISHED::contains), "%s is not finished", job);
            case "running" -> require(hitsAnother && states.stream().noneMatch(FINISHED::containsAll), "%s is not aborted", job);
            default -> {
                require(!hitsAnother, "the abort of %s ends the lease of an earlier job", job);
                running.forEach(reader -> reader.tasks(task -> !reader.shared || isOfJob.test(task)).forEach(task -> task.lease = null));
                cancel(partition, id, outcome, false);
            }
        }
    }

    private void remove(Message message) {
        Model.Partition partition = queue.partitions.get(message.partition());
        partition.ids.remove(message.id());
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
