package dev.lockstep.jobs;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.lockstep.jobs.MatchCollector.Limits;
import dev.lockstep.jobs.PreviewRepository.PreviewedJob;
import dev.lockstep.jobs.WalkPosition.Stage;
import dev.lockstep.jobs.WalkRepository.FoundQueue;
import dev.lockstep.jobs.WalkRepository.Matched;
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
public class BulkCancellation {
    /** A call begins no new transaction after this time. */
    private static final long PAGE_NANOS = TimeUnit.MILLISECONDS.toNanos(1500);
    /** Pops and pushes wait for each transaction, so its size is limited: in jobs, and in statuses (jobs times consumer groups). */
    private static final int MAX_JOBS_PER_TRANSACTION = 100;
    private static final int MAX_STATUSES_PER_TRANSACTION = 2000;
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
        int batchSize = (int) Math.min(MAX_JOBS_PER_TRANSACTION, 1 + MAX_STATUSES_PER_TRANSACTION / (1 + found.groups()));
        Search search = new Search(tenant, queue, found.id(), request.where());
        return new PageRequest(search, request, start, deadline, showsPayloads).run(batchSize);
    }

    /** The state of one call. */
    private final class PageRequest {
        private final Search search;
        private final CancelJobsRequest request;
        private final long deadline;
        private final boolean showsPayloads;
        private final List<Matched> previewed = new ArrayList<>();
        private WalkPosition position;
        private Tally tally = Tally.NONE;
        /** Once a lock has blocked it, a transaction covers only one partition, so that the others are not locked while it waits. */
        private boolean wasBlocked;

        PageRequest(Search search, CancelJobsRequest request, WalkPosition start, long deadline, boolean showsPayloads) {
            this.search = search;
            this.request = request;
            this.deadline = deadline;
            this.showsPayloads = showsPayloads;
            this.position = start;
        }

        Page run(int batchSize) {
            boolean canContinue;
            do {
                Limits limits = new Limits(Math.min(batchSize, request.limit() - tally.cancelled()), deadline, wasBlocked);
                canContinue = advance(transactions.prepare(() ->
                    new MatchCollector(messages, jobs, search, request.dryRun(), position).collect(limits)));
            } while (canContinue && position.stage() != Stage.END && tally.cancelled() < request.limit()
                && System.nanoTime() - deadline < 0);
            return new Page(tally.cancelled(), tally.running(), tally.finished(), tally.unreadable(), request.dryRun(),
                position.stage() == Stage.END ? null : position.text(), request.dryRun() ? preview() : null);
        }

        private List<PreviewedJob> preview() {
            return transactions.prepare(() -> previewed.stream().map(found -> previews.read(search, found, showsPayloads)).toList());
        }

        /** Returns false if another transaction kept the jobs locked until the deadline. The next page begins with them. */
        private boolean advance(MatchCollector collected) {
            Optional<Tally> done = cancelOrCount(collected);
            if (done.isPresent()) {
                tally = tally.plus(done.get()).plus(new Tally(0, 0, 0, collected.unreadable()));
                position = collected.end();
                return true;
            }
            boolean isFirstBlock = !wasBlocked;
            wasBlocked = true;
            return isFirstBlock;
        }

        private Optional<Tally> cancelOrCount(MatchCollector collected) {
            List<Match> matches = collected.matches();
            if (matches.isEmpty()) {
                return Optional.of(Tally.NONE);
            }
            if (request.dryRun()) {
                JobService.DryRun dryRun = transactions.prepare(() -> service.dryRun(matches));
                previewed.addAll(collected.matchedMessages().stream().filter(found -> dryRun.cancelled().contains(found.match()))
                    .limit(PREVIEWED_JOBS - previewed.size()).toList());
                return Optional.of(dryRun.tally());
            }
            return wasBlocked ? JobCalls.await(() -> tryToCancel(matches, Removal.Bulk.until(deadline)), deadline)
                : tryToCancel(matches, Removal.Bulk.FIRST_ATTEMPT);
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
