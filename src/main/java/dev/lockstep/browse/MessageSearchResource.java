package dev.lockstep.browse;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.lockstep.browse.MessageBrowseRepository.Filter;
import dev.lockstep.browse.MessageSearchRepository.Candidate;
import dev.lockstep.browse.MessageViews.MessageView;
import dev.lockstep.filter.ContainedText;
import dev.lockstep.filter.Finding;
import dev.lockstep.platform.database.DatabaseFailure;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.json.CallMemory;
import dev.lockstep.platform.json.WireTime;
import dev.lockstep.platform.rest.Page;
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
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * {@code /api/v1/messages/search}: finds messages of a queue by a text in their payloads. No index has payloads, so it reads message after
 * message, the newest first, for a limited time, and says how far it came.
 */
@Path("/api/v1/messages/search")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@RequiredLevel(AccessLevel.READ_ONLY)
public class MessageSearchResource {
    static final int MAX_RESULTS = 50;
    private static final Duration LIMIT = Duration.ofSeconds(2);
    /** A step looks at each partition. If even the first one were cut off, the search would never move on. */
    private static final Duration FIRST_STEP_LIMIT = Duration.ofSeconds(20);
    /** Messages that one statement lists, at first and at most. */
    private static final int FIRST_STEP = 500;
    private static final int MAX_STEP = 10_000;
    /** What one statement reads of them. The time is checked after each such part. */
    private static final int MAX_PART = 1000;
    private static final long MAX_PART_BYTES = 2L * 1024 * 1024;

    @Inject
    private MessageSearchRepository messages;
    @Inject
    private DeliveryStatusRepository standings;
    @Inject
    private CurrentCaller caller;
    @Inject
    private Transactions transactions;

    /**
     * What a search has found.
     *
     * @param messages at most {@value #MAX_RESULTS}, the newest first
     * @param searched how many messages this call has looked at
     * @param unreadable how many of their payloads it could not decrypt or read
     * @param encrypted how many of those are stored encrypted
     * @param until when the last of them was created; null if there was none
     * @param next what the next call sends as {@code after}; null if all are searched
     * @param states the state of each message over all groups; absent unless requested
     */
    public record Found(List<MessageView> messages, long searched, long unreadable, long encrypted, String until, String next,
                        @JsonInclude(JsonInclude.Include.NON_NULL) List<DeliveryStatus.State> states) {
    }

    /**
     * Where a search goes on.
     *
     * @param createdAt of the last message that was looked at
     * @param sameInstant how many messages of that instant were looked at
     */
    record Place(Instant createdAt, long sameInstant) {
        /** After the last message that a list can have. */
        private static final Place START = new Place(Instant.parse("9999-01-01T00:00:00Z"), 0);

        static Place of(String text) {
            if (text == null || text.isEmpty()) {
                return START;
            }
            int end = text.indexOf('/');
            if (end < 0 || !text.substring(end + 1).matches("[0-9]{1,9}")) {
                throw new Refusal(ErrorCode.BAD_REQUEST, "after must be the next of an earlier response");
            }
            return new Place(Parameters.instant("after", text.substring(0, end)), Long.parseLong(text.substring(end + 1)));
        }

        Place after(Candidate message) {
            return new Place(message.createdAt(), 1 + (message.createdAt().equals(createdAt) ? sameInstant : 0));
        }

        /** The end of the time that is left; exclusive. */
        Instant end() {
            return createdAt.plus(1, ChronoUnit.MICROS);
        }

        String text() {
            return WireTime.micros(createdAt) + "/" + sameInstant;
        }
    }

    @GET
    @QueueFrom(Source.QUERY)
    public Found search(@QueryParam("queue") String queue, @QueryParam("partition") String partition, @QueryParam("text") String text,
                        @QueryParam("from") String from, @QueryParam("after") String after, @QueryParam("states") String states) {
        caller.requirePayloads();
        boolean withStates = Flags.isSet("states", states);
        String sought = Parameters.name(text);
        if (sought == null || sought.isBlank() || Parameters.name(queue) == null) {
            throw new Refusal(ErrorCode.BAD_REQUEST, "queue and text are required");
        }
        Instant since = from == null || from.isEmpty() ? Instant.EPOCH : Parameters.instant("from", from);
        Filter filter = new Filter(Parameters.name(queue), Parameters.name(partition), null, null, null, since, null);
        return new Search(filter, new ContainedText(sought), Place.of(after)).run(withStates);
    }

    private final class Search {
        private final long endsAt = System.nanoTime() + LIMIT.toNanos();
        private final UUID tenant = caller.get().tenant();
        private final Filter filter;
        private final ContainedText text;
        private final List<Candidate> found = new ArrayList<>();
        private Place place;
        private long searched;
        private long unreadable;
        private long encrypted;

        Search(Filter filter, ContainedText text, Place start) {
            this.filter = filter;
            this.text = text;
            this.place = start;
        }

        Found run(boolean withStates) {
            boolean isComplete = false;
            int step = FIRST_STEP;
            while (!isComplete && goesOn()) {
                try {
                    isComplete = look(step, searched == 0 ? FIRST_STEP_LIMIT.toMillis() : Math.max(1, millisLeft()));
                    step = Math.min(2 * step, MAX_STEP);
                } catch (RuntimeException e) {
                    if (DatabaseFailure.of(e) != DatabaseFailure.DEADLINE) {
                        throw e;
                    }
                    break;
                }
            }
            List<MessageView> shown = found.isEmpty() ? List.of() : transactions.call(() -> messages.show(tenant, found));
            return new Found(shown, searched, unreadable, encrypted, searched == 0 ? null : WireTime.millis(place.createdAt()),
                isComplete ? null : place.text(), withStates ? transactions.call(() -> standings.states(shown)) : null);
        }

        private long millisLeft() {
            return Duration.ofNanos(endsAt - System.nanoTime()).toMillis();
        }

        /** Each call looks at some messages, however long it took to list them. */
        private boolean goesOn() {
            return found.size() < MAX_RESULTS && (searched == 0 || millisLeft() > 0);
        }

        /** Looks at the next messages. @return whether these were the last ones */
        private boolean look(int step, long millis) {
            Filter rest = new Filter(filter.queue(), filter.partition(), null, null, null, filter.from(), place.end());
            List<Candidate> page = transactions.call(() -> messages.candidates(tenant, rest, new Page(step, place.sameInstant()), millis));
            int looked = 0;
            while (looked < page.size() && goesOn()) {
                looked += judge(firstPart(page.subList(looked, page.size())));
            }
            return looked == page.size() && looked < step;
        }

        private static List<Candidate> firstPart(List<Candidate> all) {
            int end = 0;
            for (long bytes = 0; end < Math.min(all.size(), MAX_PART) && bytes < MAX_PART_BYTES; end++) {
                bytes += all.get(end).bytes();
            }
            return all.subList(0, end);
        }

        /** @return how many it has looked at before it had enough results */
        private int judge(List<Candidate> part) {
            List<Finding> findings;
            try {
                findings = transactions.call(() -> messages.judge(tenant, filter.queue(), part, text));
            } finally {
                CallMemory.release();
            }
            int looked = 0;
            for (; looked < part.size() && found.size() < MAX_RESULTS; looked++) {
                Candidate message = part.get(looked);
                if (findings.get(looked) == Finding.MATCH) {
                    found.add(message);
                } else if (findings.get(looked) == Finding.UNREADABLE) {
                    unreadable++;
                    encrypted += message.isEncrypted() ? 1 : 0;
                }
                place = place.after(message);
            }
            searched += looked;
            return looked;
        }
    }
}
