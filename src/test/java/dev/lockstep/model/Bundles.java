package dev.lockstep.model;

import static dev.lockstep.model.Judge.require;

import dev.lockstep.model.Letters.Place;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The bundles of the queue, and the timers that wait for them. The server may look at any moment, so a timer collects the outcome of each
 * state that the queue goes through, and its one message must have one of them.
 */
final class Bundles {
    private final Model queue;
    /** By the number of a message, which a replay keeps. */
    private final Map<Integer, String> names = new HashMap<>();
    private final Set<Message> replays = new HashSet<>();
    private final Set<Message> replaysForOneGroup = new HashSet<>();
    /** By a number that the timer's message has as its payload. */
    private final Map<Integer, Wait> waits = new TreeMap<>();

    record After(String bundle, String group, boolean waitsForReplay) {
    }

    private static final class Wait {
        final After after;
        final Set<String> outcomes = new TreeSet<>();
        boolean isPurged;
        boolean isLate;

        Wait(After after) {
            this.after = after;
        }

        @Override
        public String toString() {
            return after + (isLate ? " late" : "") + " may end with " + outcomes;
        }
    }

    /** The members for one group. One that is stored and has a dead letter is not settled, but open if a seek has gone back to it. */
    private static final class Members {
        int open;
        int settled;
        int dead;
        /** Open until a pop gives them up. */
        int expired;
        /** Open, unless the group has passed them without a trace. */
        int openOrSettled;
        int openOrOnlyDead;
        /** Expired ones that may or may not get a dead letter. */
        int perhapsDead;

        int unsure() {
            return openOrSettled + openOrOnlyDead;
        }

        boolean mayHold(After after) {
            return open + expired + unsure() > 0 || after.waitsForReplay() && dead > 0;
        }
    }

    Bundles(Model queue) {
        this.queue = queue;
    }

    void mark(int number, String bundle) {
        names.put(number, bundle);
    }

    void replay(Message stored, boolean isForOneGroup) {
        replays.add(stored);
        if (isForOneGroup) {
            replaysForOneGroup.add(stored);
        }
    }

    private boolean isCopyForAnother(String group, Message message) {
        return replaysForOneGroup.contains(message) && !message.groups().contains(group);
    }

    /** A job has the state of its latest copy. */
    private boolean counts(String bundle, String group, Message message) {
        return isIn(bundle, message) && !queue.jobs.isCancelled(message) && !isCopyForAnother(group, message) && replays.stream()
            .noneMatch(copy -> copy.number() == message.number() && copy.offset() > message.offset() && !isCopyForAnother(group, copy));
    }

    /** Whether the group has not begun, or began behind a stored message. */
    private boolean isMissed(String group, Message message) {
        return !queue.groups.contains(group) || queue.reader(group, message.partition()).missed.contains(message.offset());
    }

    /** Retention of completed messages keeps an open member while a timer waits. One with an outcome may have ended already. */
    boolean mustKeep(Message message) {
        return waitsThatMiss(message)
            .anyMatch(wait -> wait.outcomes.isEmpty() && counts(wait.after.bundle(), wait.after.group(), message));
    }

    boolean mayKeep(Message message) {
        return waitsThatMiss(message).findAny().isPresent();
    }

    private Stream<Wait> waitsThatMiss(Message message) {
        return waits.values().stream().filter(wait -> isIn(wait.after.bundle(), message) && isMissed(wait.after.group(), message));
    }

    private Members members(String bundle, String group) {
        Members members = new Members();
        members.open = (int) queue.delayed.stream().filter(message -> isIn(bundle, message)).count();
        Predicate<Message> counts = message -> counts(bundle, group, message);
        members.dead = (int) queue.letters.filed(group).filter(counts).count();
        queue.partitions.values().stream().flatMap(partition -> partition.stored.values().stream()).filter(counts)
            .forEach(message -> count(members, group, message));
        members.perhapsDead = (int) queue.partitions.keySet().stream().flatMap(name -> queue.letters.unfiled(group, name)).filter(counts)
            .count() - members.expired;
        return members;
    }

    private boolean isIn(String bundle, Message message) {
        return bundle.equals(names.get(message.number()));
    }

    private void count(Members members, String group, Message message) {
        if (isMissed(group, message)) {
            members.open++;
            return;
        }
        Reader reader = queue.reader(group, message.partition());
        boolean isForGroup = message.groups().contains(group);
        Place place = Place.of(reader.group, message);
        int dead = queue.letters.isFiled(place) ? 1 : 0;
        if (reader.owes(message.offset())) {
            members.open++;
        } else if (queue.letters.isOwed(place)) {
            members.expired++;
        } else if (isForGroup ? reader.unfiled().anyMatch(message::equals) : !reader.hasPassed(message.offset())) {
            members.openOrOnlyDead += dead;
            members.openOrSettled += 1 - dead;
        } else {
            members.settled += 1 - dead;
        }
    }

    /** The answer of the route, after the dead letters were compared. */
    void progress(String bundle, String group, int open, int settled, int dead) {
        Members members = members(bundle, group);
        int least = members.open + members.expired;
        require(dead == members.dead, "%d members of %s are dead", members.dead, bundle);
        require(open >= least && open <= least + members.unsure(), "%d to %d members of %s are open", least, least + members.unsure(),
            bundle);
        int passed = least + members.unsure() - open;
        int fewest = members.settled + Math.max(0, passed - members.openOrOnlyDead);
        int most = members.settled + Math.min(passed, members.openOrSettled);
        require(settled >= fewest && settled <= most, "%d to %d members of %s are settled", fewest, most, bundle);
    }

    void set(int timer, After after) {
        waits.put(timer, new Wait(after));
    }

    void makeLate(int timer) {
        waits.get(timer).isLate = true;
    }

    /** It was cancelled or replaced. */
    void forget(int timer) {
        waits.remove(timer);
    }

    void purge() {
        waits.values().forEach(wait -> {
            wait.isPurged = true;
            wait.outcomes.add("purged");
        });
    }

    /** What the server would find if it looked now. The model learns of the letters of expired messages only after a step. */
    void tidy() {
        for (Wait wait : waits.values().stream().filter(one -> !one.isPurged).toList()) {
            Members members = members(wait.after.bundle(), wait.after.group());
            int least = members.dead + members.expired;
            if (members.open == 0) {
                IntStream.rangeClosed(least, wait.after.waitsForReplay() ? 0 : least + members.perhapsDead)
                    .forEach(dead -> wait.outcomes.add((dead == 0 ? "done " : "failed ") + dead));
            }
            if (wait.isLate && members.mayHold(wait.after)) {
                wait.outcomes.add("timeout");
            }
        }
    }

    /** Never forgotten: the timers whose message must come without another call. */
    List<Integer> due() {
        return waits.keySet().stream().filter(timer -> {
            Wait wait = waits.get(timer);
            return wait.isPurged || wait.isLate || !members(wait.after.bundle(), wait.after.group()).mayHold(wait.after);
        }).toList();
    }

    /**
     * Never twice, and never early.
     *
     * @param outcome with the number of dead letters, if the message has it
     */
    void fire(int timer, String outcome) {
        Wait wait = waits.remove(timer);
        require(wait != null, "the timer %d has fired before, or was cancelled or replaced", timer);
        require(wait.outcomes.contains(outcome), "the timer %d ends with '%s', but %s", timer, outcome, wait);
    }

    @Override
    public String toString() {
        return waits.toString();
    }
}
