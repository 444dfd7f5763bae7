package dev.lockstep.claim;

import dev.lockstep.claim.ClaimDecision.Candidates;
import dev.lockstep.claim.DeliveryRule.Facts;
import dev.lockstep.claim.DeliveryRule.Verdict;
import dev.lockstep.claim.MatchWindowRepository.Lost;
import dev.lockstep.group.MatchRepository;
import dev.lockstep.group.MatchRun;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Prepares ordered partitions for a claim where the group has a filter, or messages may be expired or gone: moves the cursor to the first
 * message that can be delivered, makes dead letters of the expired ones before it, and tells {@link ClaimDecision} what follows. It costs
 * other partitions nothing.
 */
@NullMarked
@ApplicationScoped
public class MessageSkipper {
    /** After so much {@link MatchRepository.Judge#cost reading} a transaction leaves the rest to the next. */
    public static final long MAX_COST = 8L * 1024 * 1024;
    /** The most messages that are judged at once. */
    public static final long MAX_PAGE = 2000;

    /**
     * The candidates as they are afterwards.
     *
     * @param moved whether cursors were written
     */
    public record Skipped(Candidates candidates, boolean moved) {
    }

    @Inject
    private GiveUpRepository giveUps;
    @Inject
    private MatchRepository matches;
    @Inject
    private MatchWindowRepository windows;

    /**
     * Skips undeliverable messages in the candidates of pops of one kind, in their transaction.
     *
     * @param reload locks and loads the same candidates again
     */
    public Skipped skip(Candidates loaded, List<PopRequest> requests, Supplier<Candidates> reload) {
        if (loaded.byId().values().stream().allMatch(candidate -> candidate.window() == null)) {
            return new Skipped(loaded, false);
        }
        PopRequest request = Collections.max(requests, Comparator.comparingInt(PopRequest::batch));
        List<Candidate> unread = toScan(loaded, request).filter(candidate -> !candidate.hasCursor()).toList();
        if (!unread.isEmpty()) {
            windows.run(pipeline -> PopRepository.createCursors(pipeline, request.group(), unread));
        }
        Candidates locked = unread.isEmpty() ? loaded : reload.get();
        Scan scan = new Scan(request, locked.now());
        toScan(locked, request).filter(Candidate::locked).forEach(scan::skip);
        windows.run(pipeline -> PopRepository.pass(pipeline, request.group(), scan.passed));
        Candidates after = scan.passed.isEmpty() ? locked : reload.get();
        Map<Long, Candidate> byId = new HashMap<>(after.byId());
        scan.found.forEach((id, window) -> byId.computeIfPresent(id, (_, candidate) -> candidate.with(window)));
        return new Skipped(new Candidates(after.now(), byId), !unread.isEmpty() || !scan.passed.isEmpty());
    }

    private static Stream<Candidate> toScan(Candidates all, PopRequest request) {
        return all.byId().values().stream().filter(candidate -> candidate.window() != null && candidate.sharing() == null
            && candidate.registered() && request.accepts(candidate.filter()) && candidate.next() < candidate.nextOffset()
            && !candidate.isHeldAt(all.now()));
    }

    /** The work of one transaction. */
    private final class Scan {
        private final PopRequest request;
        private final Instant now;
        private final Map<Long, MatchWindow> found = new HashMap<>();
        private final List<ClaimDecision.Passed> passed = new ArrayList<>();
        private long cost;

        Scan(PopRequest request, Instant now) {
            this.request = request;
            this.now = now;
        }

        void skip(Candidate candidate) {
            if (cost >= MAX_COST) {
                return;
            }
            long wanted = Math.min(request.batch(), ClaimDecision.MAX_BYTES / Candidate.BYTES_PER_MESSAGE);
            MatchRun next = next(candidate, wanted);
            List<Judged> judged = judge(candidate, next);
            if (!candidate.conflation() && !judged.isEmpty() && judged.getFirst().isDropped()) {
                // expired messages seldom come alone
                next = next(candidate, wanted + Candidate.LOOK_AHEAD);
                judged = judge(candidate, next);
            }
            List<Judged> dropped = judged.stream().takeWhile(Judged::isDropped).toList();
            cost += (long) dropped.size() * Candidate.BYTES_PER_MESSAGE;
            giveUps.giveUp(candidate, request.group(), dropped.stream().filter(one -> one.verdict().isGivenUp())
                .map(one -> new GivenUp(one.offset(), one.verdict(), one.attempts(), 0)).toList());
            List<Long> live = judged.stream().skip(dropped.size()).takeWhile(Predicate.not(Judged::isDropped)).map(Judged::offset).toList();
            long start = live.isEmpty() ? next.end() : live.getFirst();
            boolean mayHaveNewer = candidate.conflation() && next.end() < candidate.newestEnd() && start > candidate.next();
            // the lease of a conflating group covers what lies before its message
            if (start > candidate.next() && (!candidate.conflation() || live.isEmpty() || mayHaveNewer)) {
                passed.add(new ClaimDecision.Passed(candidate, start - 1));
            }
            if (!live.isEmpty() && !mayHaveNewer) {
                found.put(candidate.partitionId(), Objects.requireNonNull(candidate.window()).found(live.getLast() + 1, live));
            }
        }

        /** For a conflating group only the last of them. */
        private MatchRun next(Candidate candidate, long wanted) {
            long first = windows.firstStored(candidate);
            long end = Math.max(first, candidate.conflation() ? candidate.newestEnd() : candidate.nextOffset());
            if (candidate.filter() != null) {
                return nextMatches(candidate, first, end, candidate.conflation() ? MAX_PAGE : wanted);
            }
            return candidate.conflation() ? new MatchRun(range(Math.max(first, end - 1), end), end)
                : new MatchRun(range(first, Math.min(end, first + wanted)), Math.min(end, first + wanted));
        }

        private MatchRun nextMatches(Candidate candidate, long first, long end, long wanted) {
            MatchRepository.Judge judge = matches.judge(candidate.filteredFor(request.group()));
            List<Long> offsets = new ArrayList<>();
            long at = first;
            do {
                MatchRun run = judge.next(at, end, wanted, MAX_COST - cost);
                offsets.addAll(run.offsets());
                if (candidate.conflation() && offsets.size() > 1) {
                    offsets.subList(0, offsets.size() - 1).clear();
                }
                at = run.end();
            } while (candidate.conflation() && at < end && (cost + judge.cost() < MAX_COST || isStuck(candidate, offsets)));
            cost += judge.cost();
            return new MatchRun(offsets, at);
        }

        private List<Judged> judge(Candidate candidate, MatchRun next) {
            Map<Long, Lost> lost = windows.lost(candidate, request.group(), next.offsets());
            return next.offsets().stream().map(offset -> {
                Lost one = lost.get(offset);
                Verdict verdict = candidate.rule().judge(new Facts(one == null || one.isStored(), one != null, null, null), now);
                return new Judged(offset, verdict, Math.max(one == null ? 0 : one.failures(), candidate.deliveries(offset)));
            }).toList();
        }
    }

    private record Judged(long offset, Verdict verdict, int attempts) {
        boolean isDropped() {
            return verdict.isDropped();
        }
    }

    /** A conflating group can neither get nor pass its next message before it is known whether a newer one matches. */
    private static boolean isStuck(Candidate candidate, List<Long> matches) {
        return candidate.conflation() && matches.contains(candidate.next());
    }

    private static List<Long> range(long first, long end) {
        return LongStream.range(first, end).boxed().toList();
    }
}
