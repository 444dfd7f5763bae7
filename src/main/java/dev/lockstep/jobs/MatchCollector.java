package dev.lockstep.jobs;

import dev.lockstep.jobs.WalkPosition.Stage;
import dev.lockstep.jobs.WalkRepository.Matched;
import dev.lockstep.jobs.WalkRepository.Partition;
import dev.lockstep.jobs.WalkRepository.Scanned;
import dev.lockstep.jobs.WalkRepository.Search;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Scans a queue from a position, and collects the matching messages that one transaction will cancel, one for each job. */
@NullMarked
final class MatchCollector {
    private static final int MIN_FETCH_SIZE = 16;
    private static final int MAX_FETCH_SIZE = 1000;

    /**
     * When to stop collecting.
     *
     * @param deadline by {@link System#nanoTime}
     * @param staysInPartition whether all matches must be of one partition
     */
    record Limits(int matches, long deadline, boolean staysInPartition) {
    }

    private final WalkRepository messages;
    private final JobRepository jobs;
    private final Search search;
    private final boolean isDryRun;
    private final List<Matched> matches = new ArrayList<>();
    private final Deque<Partition> upcoming = new ArrayDeque<>();
    private WalkPosition position;
    private int unreadable;
    private int partitionFetchSize = MIN_FETCH_SIZE;
    private int messageFetchSize = MIN_FETCH_SIZE;

    MatchCollector(WalkRepository messages, JobRepository jobs, Search search, boolean isDryRun, WalkPosition start) {
        this.messages = messages;
        this.jobs = jobs;
        this.search = search;
        this.isDryRun = isDryRun;
        this.position = start;
    }

    /** Needs a transaction. It advances the position at least once, even after the deadline. */
    MatchCollector collect(Limits limits) {
        do {
            if (position.stage() == Stage.NEXT_PARTITION) {
                enterPartition();
            } else {
                read(limits.matches());
            }
        } while (position.stage() != Stage.END && matches.size() < limits.matches() && System.nanoTime() - limits.deadline() < 0
            && !(limits.staysInPartition() && position.stage() == Stage.NEXT_PARTITION && !matches.isEmpty()));
        return this;
    }

    List<Match> matches() {
        return matches.stream().map(Matched::match).toList();
    }

    /** The matches with their partitions and offsets. */
    List<Matched> matchedMessages() {
        return matches;
    }

    int unreadable() {
        return unreadable;
    }

    WalkPosition end() {
        return position;
    }

    private void enterPartition() {
        if (upcoming.isEmpty()) {
            upcoming.addAll(messages.partitions(search, position.partition(), partitionFetchSize));
            partitionFetchSize = Math.min(2 * partitionFetchSize, MAX_FETCH_SIZE);
        }
        if (upcoming.isEmpty()) {
            position = position.withStage(Stage.END);
        }
        while (position.stage() == Stage.NEXT_PARTITION && !upcoming.isEmpty()) {
            Partition next = upcoming.removeFirst();
            position = position.atStartOf(next.name());
            if (next.id() > position.newestPartition()) {
                position = position.withStage(Stage.NEXT_PARTITION);
            } else if (!next.hasDelayed()) {
                position = position.inLog(0, next.hasUnfinished() ? next.end() : 0);
            }
        }
    }

    private void read(int wanted) {
        boolean isInLog = position.stage() == Stage.LOG;
        int fetchSize = Math.max(messageFetchSize, wanted - matches.size());
        List<Scanned> page = isInLog ? messages.log(search, position, fetchSize) : messages.delayed(search, position, fetchSize);
        boolean isOver = page.isEmpty();
        int earlier = matches.size();
        List<Match> duplicateReplays = duplicateReplays(page);
        for (int i = 0; i < page.size() && !isOver && matches.size() < wanted; i++) {
            Scanned scanned = page.get(i);
            // a dry run does not delete the delayed messages that it counts, so it may meet them again in the log, in order
            boolean wasCounted = isInLog && isDryRun && scanned.messageId().equals(Optional.of(position.delayed().messageId()));
            if (!wasCounted) {
                addIfMatched(scanned.verdict(), duplicateReplays);
            }
            position = scanned.next();
            isOver = wasCounted || scanned.isLast();
        }
        if (isOver) {
            position = isInLog ? position.withStage(Stage.NEXT_PARTITION) : position.inLog(0, messages.endOfLog(search, position));
        } else {
            int found = matches.size() - earlier;
            int needed = found == 0 ? MAX_FETCH_SIZE : MIN_FETCH_SIZE + (wanted - matches.size()) * page.size() / found;
            messageFetchSize = Math.min(Math.min(needed, 2 * page.size()), MAX_FETCH_SIZE);
        }
    }

    private void addIfMatched(WalkRepository.Verdict verdict, List<Match> duplicateReplays) {
        switch (verdict) {
            case Matched found when !duplicateReplays.contains(found.match()) -> matches.add(found);
            case WalkRepository.Unreadable _ -> unreadable++;
            case Matched _, WalkRepository.NotMatched _ -> { }
        }
    }

    /** Returns the replays whose job has an earlier matching message. The job is counted at that message, on whichever page it is. */
    private List<Match> duplicateReplays(List<Scanned> page) {
        List<Match> copies = page.stream().map(Scanned::verdict).filter(Matched.class::isInstance)
            .map(Matched.class::cast).filter(Matched::isCopy).map(Matched::match).toList();
        List<Job> found = copies.isEmpty() ? List.of() : jobs.find(copies);
        List<Match> duplicateReplays = new ArrayList<>();
        for (int i = 0; i < found.size(); i++) {
            Match copy = copies.get(i);
            if (found.get(i) instanceof Job.Appended job
                && job.messages().stream().takeWhile(one -> !one.id().equals(copy.messageId())).anyMatch(this::isMatch)) {
                duplicateReplays.add(copy);
            }
        }
        return duplicateReplays;
    }

    private boolean isMatch(JobMessage message) {
        return message.isStored() && messages.log(search, position.inLog(message.offset(), message.offset() + 1), 1).stream()
            .anyMatch(scanned -> scanned.verdict() instanceof Matched);
    }
}
