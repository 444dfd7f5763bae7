package dev.lockstep.jobs;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.lockstep.jobs.PreviewRepository.PreviewedJob;
import dev.lockstep.jobs.WalkPosition.Stage;
import dev.lockstep.jobs.WalkRepository.FoundQueue;
import dev.lockstep.jobs.WalkRepository.Matches;
import dev.lockstep.jobs.WalkRepository.Search;
import dev.lockstep.platform.database.DatabaseFailure;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Cancels the jobs that match a filter, a page in each call. A page has several transactions, so it must not run inside one. */
@NullMarked
@ApplicationScoped
public class CancelledPages {
    /** No transaction begins later. */
    private static final long PAGE_NANOS = TimeUnit.MILLISECONDS.toNanos(1500);
    /** Pops and pushes wait for a transaction, which therefore has only so many jobs, and so many standings of their groups. */
    private static final int JOBS_AT_ONCE = 100;
    private static final int STANDINGS_AT_ONCE = 2000;
    private static final int PREVIEWED_JOBS = 5;

    @Inject
    private JobCalls calls;
    @Inject
    private JobService service;
    @Inject
    private JobRepository jobs;
    @Inject
    private WalkRepository messages;
    @Inject
    private PreviewRepository previews;
    @Inject
    private Transactions transactions;

    /**
     * What a call has done, or would do.
     *
     * @param next what the next call sends as {@code after}; absent at the end
     * @param preview the first jobs that the page would cancel; absent unless it is a dry run
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Page(int cancelled, int running, int finished, int unreadable, boolean dryRun, @Nullable String next,
                       @Nullable List<PreviewedJob> preview) {
    }

    /** @throws Refusal not_found if there is no such queue; retry while earlier pushes have not reached it */
    Page cancel(UUID tenant, String queue, CancelJobsRequest request, boolean showsPayloads) {
        long deadline = System.nanoTime() + PAGE_NANOS;
        if (request.after().isEmpty()) {
            calls.awaitIntake(tenant, queue);
        }
        if (transactions.prepare(() -> jobs.hasBuffered(tenant, queue))) {
            throw new Refusal(ErrorCode.RETRY, "push maintenance has buffered messages for the queue");
        }
        FoundQueue found = transactions.prepare(() -> messages.queue(tenant, queue))
            .orElseThrow(() -> new Refusal(ErrorCode.NOT_FOUND, "Queue not found"));
        WalkPosition start = request.after().map(text -> WalkPosition.of(text, found.publicId()))
            .orElseGet(() -> WalkPosition.start(found.publicId(), found.newestPartition()));
        int atOnce = (int) Math.min(JOBS_AT_ONCE, 1 + STANDINGS_AT_ONCE / (1 + found.groups()));
        return new Walk(new Search(tenant, queue, found.id(), request.where()), request, start, deadline, showsPayloads).run(atOnce);
    }

    /** The work of one call. */
    private final class Walk {
        private final Search search;
        private final CancelJobsRequest request;
        private final long deadline;
        private final boolean showsPayloads;
        private final List<Matches> previewed = new ArrayList<>();
        private WalkPosition at;
        private Tally tally = Tally.NONE;
        /** After a held lock, it takes one partition at a time, so that the others do not wait with it. */
        private boolean hasMetLock;

        Walk(Search search, CancelJobsRequest request, WalkPosition start, long deadline, boolean showsPayloads) {
            this.search = search;
            this.request = request;
            this.deadline = deadline;
            this.showsPayloads = showsPayloads;
            this.at = start;
        }

        Page run(int atOnce) {
            boolean goesOn;
            do {
                Stretch.Bounds bounds = new Stretch.Bounds(Math.min(atOnce, request.limit() - tally.cancelled()), deadline, hasMetLock);
                goesOn = advance(transactions.prepare(() -> new Stretch(messages, jobs, search, request.dryRun(), at).walk(bounds)));
            } while (goesOn && at.stage() != Stage.END && tally.cancelled() < request.limit() && System.nanoTime() - deadline < 0);
            return new Page(tally.cancelled(), tally.running(), tally.finished(), tally.unreadable(), request.dryRun(),
                at.stage() == Stage.END ? null : at.text(), request.dryRun() ? preview() : null);
        }

        private List<PreviewedJob> preview() {
            return transactions.prepare(() -> previewed.stream().map(found -> previews.read(search, found, showsPayloads)).toList());
        }

        /** Returns false if a transaction has held the jobs for the rest of the page. The next page begins with them. */
        private boolean advance(Stretch stretch) {
            Optional<Tally> done = decide(stretch);
            if (done.isPresent()) {
                tally = tally.plus(done.get()).plus(new Tally(0, 0, 0, stretch.unreadable()));
                at = stretch.end();
                return true;
            }
            boolean isFirstLock = !hasMetLock;
            hasMetLock = true;
            return isFirstLock;
        }

        private Optional<Tally> decide(Stretch stretch) {
            List<Match> matches = stretch.matches();
            if (matches.isEmpty()) {
                return Optional.of(Tally.NONE);
            }
            if (request.dryRun()) {
                JobService.Forecast forecast = transactions.prepare(() -> service.count(matches));
                previewed.addAll(stretch.found().stream().filter(found -> forecast.cancelled().contains(found.match()))
                    .limit(PREVIEWED_JOBS - previewed.size()).toList());
                return Optional.of(forecast.tally());
            }
            return hasMetLock ? JobCalls.await(() -> tryToCancel(matches, Removal.Brief.until(deadline)), deadline)
                : tryToCancel(matches, Removal.Brief.AMONG_PARTITIONS);
        }

        private Optional<Tally> tryToCancel(List<Match> matches, Removal removal) {
            try {
                Tally done = transactions.retry(() -> service.cancel(search.tenant(), search.queue(), matches, removal));
                calls.countCancelled(done.cancelled());
                return Optional.of(done);
            } catch (JobHeldException e) {
                return Optional.empty();
            } catch (RuntimeException e) {
                if (DatabaseFailure.of(e) != DatabaseFailure.CONTENTION && !DatabaseFailure.isLockTimeout(e)) {
                    throw e;
                }
                return Optional.empty();
            }
        }
    }
}
