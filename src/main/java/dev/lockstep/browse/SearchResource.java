package dev.lockstep.browse;

import dev.lockstep.browse.SearchRepository.FoundDelayed;
import dev.lockstep.browse.SearchRepository.FoundKey;
import dev.lockstep.browse.SearchRepository.FoundMessage;
import dev.lockstep.browse.SearchRepository.FoundPartition;
import dev.lockstep.browse.SearchRepository.FoundTimer;
import dev.lockstep.platform.database.DatabaseFailure;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.rest.Parameters;
import dev.lockstep.platform.security.AccessLevel;
import dev.lockstep.platform.security.CurrentCaller;
import dev.lockstep.platform.security.QueueFrom;
import dev.lockstep.platform.security.QueueFrom.Source;
import dev.lockstep.platform.security.RequiredLevel;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.LongFunction;

/** {@code GET /api/v1/search}: finds what has a name or an id. It ends after two seconds with what it has found. */
@Path("/api/v1/search")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@RequiredLevel(AccessLevel.READ_ONLY)
@QueueFrom(Source.NOWHERE)
public class SearchResource {
    private static final Duration LIMIT = Duration.ofSeconds(2);
    /** Partitions that one statement searches for a message. */
    private static final int PARTITIONS = 5000;

    @Inject
    private SearchRepository repository;
    @Inject
    private CurrentCaller caller;
    @Inject
    private Transactions transactions;

    /**
     * At most {@value SearchRepository#MAX_RESULTS} results of each kind.
     *
     * @param complete false if the time was up before everything was searched
     */
    public record Found(List<String> queues, List<String> groups, List<FoundPartition> partitions, List<FoundMessage> messages,
                        List<FoundTimer> timers, List<FoundKey> keys, boolean complete, List<FoundDelayed> delayed) {
    }

    /** The searches of one call, which share its time. */
    private final class Search {
        private final long endsAt = System.nanoTime() + LIMIT.toNanos();
        private boolean complete = true;

        private long millisLeft() {
            return Duration.ofNanos(endsAt - System.nanoTime()).toMillis();
        }

        /** @param query gets the milliseconds that it may take */
        <T> Optional<T> run(LongFunction<T> query) {
            long left = millisLeft();
            if (left > 0) {
                try {
                    return Optional.of(transactions.call(() -> query.apply(left)));
                } catch (RuntimeException e) {
                    if (DatabaseFailure.of(e) != DatabaseFailure.DEADLINE) {
                        throw e;
                    }
                }
            }
            complete = false;
            return Optional.empty();
        }

        <T> List<T> list(LongFunction<List<T>> query) {
            return run(query).orElse(List.of());
        }

        /** There is no index over all partitions, so it looks at one after the other, the newest first. */
        List<FoundMessage> messages(UUID tenant, String text) {
            List<FoundMessage> found = new ArrayList<>();
            Optional<SearchRepository.Messages> page;
            long before = Long.MAX_VALUE;
            do {
                long last = before;
                page = run(millis -> repository.messages(tenant, text, Parameters.uuid(text).orElse(null), last, PARTITIONS, millis));
                page.ifPresent(some -> found.addAll(some.found()));
                before = page.map(SearchRepository.Messages::lastPartition).orElse(0L);
            } while (before > 0 && found.size() < SearchRepository.MAX_RESULTS);
            return found.size() > SearchRepository.MAX_RESULTS ? found.subList(0, SearchRepository.MAX_RESULTS) : found;
        }
    }

    @GET
    public Found search(@QueryParam("q") String q) {
        String text = Parameters.name(q);
        if (text == null || text.isBlank()) {
            throw new Refusal(ErrorCode.BAD_REQUEST, "q is required");
        }
        UUID tenant = caller.get().tenant();
        Search search = new Search();
        List<String> queues = search.list(millis -> repository.queues(tenant, text, millis));
        List<String> groups = search.list(millis -> repository.groups(tenant, text, millis));
        List<FoundPartition> partitions = search.list(millis -> repository.partitions(tenant, text, millis));
        List<FoundTimer> timers = search.list(millis -> repository.timers(tenant, text, millis));
        List<FoundKey> keys = search.list(millis -> repository.keys(tenant, text, millis));
        // before the stored ones, so that a message that becomes due in between is not missed
        List<FoundDelayed> delayed = search.list(millis -> repository.delayed(tenant, text, Parameters.uuid(text).orElse(null), millis));
        List<FoundMessage> messages = search.messages(tenant, text);
        return new Found(queues, groups, partitions, messages, timers, keys, search.complete, delayed);
    }
}
