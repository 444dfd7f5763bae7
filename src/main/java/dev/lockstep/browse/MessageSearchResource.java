package dev.lockstep.browse;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.lockstep.browse.MessageBrowseRepository.Filter;
import dev.lockstep.browse.MessageSearchRepository.Looked;
import dev.lockstep.browse.MessageViews.MessageView;
import dev.lockstep.platform.database.DatabaseFailure;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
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
    /** Messages that one statement reads, at first and at most; fewer where they may be large. */
    private static final int FIRST_STEP = 500;
    private static final int MAX_STEP = 10_000;
    private static final long MAX_STEP_BYTES = 16L * 1024 * 1024;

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
     * @param encrypted how many of them it could not search, because they are stored encrypted
     * @param until when the last of them was created; null if there was none
     * @param next what the next call sends as {@code after}; null if all are searched
     * @param states the state of each message over all groups; absent unless requested
     */
    public record Found(List<MessageView> messages, long searched, long encrypted, String until, String next,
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

        Place after(Looked message) {
            return new Place(message.createdAt(), message.placeAtInstant() + (message.createdAt().equals(createdAt) ? sameInstant : 0));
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
        return new Search(filter, sought, Place.of(after)).run(withStates);
    }

    private final class Search {
        private final long endsAt = System.nanoTime() + LIMIT.toNanos();
        private final UUID tenant = caller.get().tenant();
        private final Filter filter;
        private final String text;
        private final List<Looked> found = new ArrayList<>();
        private Place place;
        private long searched;
        private long encrypted;

        Search(Filter filter, String text, Place start) {
            this.filter = filter;
            this.text = text;
            this.place = start;
        }

        Found run(boolean withStates) {
            boolean isComplete = false;
            long most = Math.max(1, Math.min(MAX_STEP, MAX_STEP_BYTES / Math.max(1, transactions.call(() -> messages.largestMessage(tenant, filter)))));
            long step = Math.min(FIRST_STEP, most);
            long left = LIMIT.toMillis();
            while (!isComplete && left > 0 && found.size() < MAX_RESULTS) {
                try {
                    isComplete = look(step, searched == 0 ? FIRST_STEP_LIMIT.toMillis() : left);
                    step = Math.min(2 * step, most);
                } catch (RuntimeException e) {
                    if (DatabaseFailure.of(e) != DatabaseFailure.DEADLINE) {
                        throw e;
                    }
                }
                left = Duration.ofNanos(endsAt - System.nanoTime()).toMillis();
            }
            List<MessageView> shown = found.isEmpty() ? List.of() : transactions.call(() -> messages.show(tenant, found));
            return new Found(shown, searched, encrypted, searched == 0 ? null : WireTime.millis(place.createdAt()),
                isComplete ? null : place.text(), withStates ? transactions.call(() -> standings.states(shown)) : null);
        }

        /** Looks at the next messages. @return whether these were the last ones */
        private boolean look(long step, long millis) {
            Filter rest = new Filter(filter.queue(), filter.partition(), null, null, null, filter.from(), place.end());
            List<Looked> looked = transactions.call(() -> messages.search(tenant, rest, text, new Page(step, place.sameInstant()), millis));
            if (looked.isEmpty()) {
                return true;
            }
            Looked last = null;
            for (Looked message : looked) {
                last = message;
                if (message.matches()) {
                    found.add(message);
                    if (found.size() == MAX_RESULTS) {
                        break;
                    }
                }
            }
            searched += last.place();
            encrypted += last.encrypted();
            place = place.after(last);
            return found.size() < MAX_RESULTS && last.place() < step;
        }
    }
}
