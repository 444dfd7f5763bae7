package dev.lockstep.jobs;

import dev.lockstep.jobs.WalkPosition.Stage;
import dev.lockstep.jobs.WalkRepository.Partition;
import dev.lockstep.jobs.WalkRepository.Search;
import dev.lockstep.jobs.WalkRepository.Seen;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** A part of a walk: it collects the matches that one transaction will cancel, one for each job. */
@NullMarked
final class Stretch {
    private static final int FEW = 16;
    private static final int MANY = 1000;

    /**
     * Where a stretch ends.
     *
     * @param deadline by {@link System#nanoTime}
     * @param staysInPartition whether all matches must be of one partition
     */
    record Bounds(int matches, long deadline, boolean staysInPartition) {
    }

    private final WalkRepository messages;
    private final JobRepository jobs;
    private final Search search;
    private final boolean isDryRun;
    private final List<WalkRepository.Matches> matches = new ArrayList<>();
    private final Deque<Partition> upcoming = new ArrayDeque<>();
    private WalkPosition at;
    private int unreadable;
    private int partitionsAtOnce = FEW;
    private int messagesAtOnce = FEW;

    Stretch(WalkRepository messages, JobRepository jobs, Search search, boolean isDryRun, WalkPosition start) {
        this.messages = messages;
        this.jobs = jobs;
        this.search = search;
        this.isDryRun = isDryRun;
        this.at = start;
    }

    /** Needs a transaction. It always comes forward, even after the deadline. */
    Stretch walk(Bounds bounds) {
        do {
            if (at.stage() == Stage.BEHIND) {
                enterPartition();
            } else {
                read(bounds.matches());
            }
        } while (at.stage() != Stage.END && matches.size() < bounds.matches() && System.nanoTime() - bounds.deadline() < 0
            && !(bounds.staysInPartition() && at.stage() == Stage.BEHIND && !matches.isEmpty()));
        return this;
    }

    List<Match> matches() {
        return matches.stream().map(WalkRepository.Matches::match).toList();
    }

    /** The same with their places. */
    List<WalkRepository.Matches> found() {
        return matches;
    }

    int unreadable() {
        return unreadable;
    }

    WalkPosition end() {
        return at;
    }

    private void enterPartition() {
        if (upcoming.isEmpty()) {
            upcoming.addAll(messages.partitions(search, at.partition(), partitionsAtOnce));
            partitionsAtOnce = Math.min(2 * partitionsAtOnce, MANY);
        }
        if (upcoming.isEmpty()) {
            at = at.at(Stage.END);
        }
        while (at.stage() == Stage.BEHIND && !upcoming.isEmpty()) {
            Partition next = upcoming.removeFirst();
            at = at.in(next.name());
            if (next.id() > at.newestPartition()) {
                at = at.at(Stage.BEHIND);
            } else if (!next.hasDelayed()) {
                at = at.inLog(0, next.isAwaited() ? next.end() : 0);
            }
        }
    }

    private void read(int wanted) {
        boolean isInLog = at.stage() == Stage.LOG;
        int most = Math.max(messagesAtOnce, wanted - matches.size());
        List<Seen> page = isInLog ? messages.log(search, at, most) : messages.delayed(search, at, most);
        boolean isOver = page.isEmpty();
        int earlier = matches.size();
        List<Match> repeated = repeated(page);
        for (int i = 0; i < page.size() && !isOver && matches.size() < wanted; i++) {
            Seen seen = page.get(i);
            // a dry run leaves the delayed messages that it has counted, and they reach the log in their order
            boolean wasCounted = isInLog && isDryRun && seen.messageId().equals(Optional.of(at.delayed().messageId()));
            if (!wasCounted) {
                note(seen.verdict(), repeated);
            }
            at = seen.next();
            isOver = wasCounted || seen.isLast();
        }
        if (isOver) {
            at = isInLog ? at.at(Stage.BEHIND) : at.inLog(0, messages.endOfLog(search, at));
        } else {
            int found = matches.size() - earlier;
            int needed = found == 0 ? MANY : FEW + (wanted - matches.size()) * page.size() / found;
            messagesAtOnce = Math.min(Math.min(needed, 2 * page.size()), MANY);
        }
    }

    private void note(WalkRepository.Verdict verdict, List<Match> repeated) {
        if (verdict instanceof WalkRepository.Matches found && !repeated.contains(found.match())) {
            matches.add(found);
        } else if (verdict instanceof WalkRepository.Unreadable) {
            unreadable++;
        }
    }

    /** The replays whose job has an earlier message that matches too. The job counts there, on whichever page that is. */
    private List<Match> repeated(List<Seen> page) {
        List<Match> copies = page.stream().map(Seen::verdict).filter(WalkRepository.Matches.class::isInstance)
            .map(WalkRepository.Matches.class::cast).filter(WalkRepository.Matches::isCopy).map(WalkRepository.Matches::match).toList();
        List<Job> found = copies.isEmpty() ? List.of() : jobs.find(copies);
        List<Match> repeated = new ArrayList<>();
        for (int i = 0; i < found.size(); i++) {
            Match copy = copies.get(i);
            if (found.get(i) instanceof Job.Appended job
                && job.messages().stream().takeWhile(one -> !one.id().equals(copy.messageId())).anyMatch(this::isMatch)) {
                repeated.add(copy);
            }
        }
        return repeated;
    }

    private boolean isMatch(JobMessage message) {
        return message.isStored() && messages.log(search, at.inLog(message.offset(), message.offset() + 1), 1).stream()
            .anyMatch(seen -> seen.verdict() instanceof WalkRepository.Matches);
    }
}
