package dev.lockstep.observe;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.lockstep.filter.WhereParser;
import dev.lockstep.observe.Figures.Group;
import dev.lockstep.observe.Figures.Queue;
import dev.lockstep.observe.Figures.Tenant;
import dev.lockstep.observe.LatestFigures.FromFigures;
import dev.lockstep.observe.StatisticsRepository.GroupRow;
import dev.lockstep.observe.StatisticsRepository.Place;
import dev.lockstep.observe.StatisticsRepository.TimerRow;
import dev.lockstep.observe.Verdicts.Verdict;
import dev.lockstep.platform.json.WireTime;
import dev.lockstep.platform.rest.Page;
import dev.lockstep.platform.rest.Parameters;
import dev.lockstep.platform.security.AccessLevel;
import dev.lockstep.platform.security.CurrentCaller;
import dev.lockstep.platform.security.QueueFrom;
import dev.lockstep.platform.security.QueueFrom.Source;
import dev.lockstep.platform.security.QuotesValues;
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
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** What waits in all queues, and what happened in the last hour, from the figures that the metrics show. No request reads the database. */
@Path("/api/v1/resources")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@RequiredLevel(AccessLevel.READ_ONLY)
@FromFigures
public class BacklogResource {
    private static final int QUEUES = 50;
    private static final int MAX_QUEUES = 1000;
    /** Minutes that a queue's {@code pushed} and {@code settled} have. */
    private static final int MINUTES = 30;

    @Inject
    private LatestFigures latest;
    @Inject
    private Verdicts attention;
    @Inject
    private CurrentCaller caller;

    /**
     * The queues that were asked for.
     *
     * @param total of all pages
     */
    public record Backlogs(String capturedAt, int total, List<QueueBacklog> queues) {
    }

    /**
     * A queue. Each count of messages is the largest among its groups. Pops without a group that have only tried the queue out do not count.
     *
     * @param state the worst one of its groups: {@code stuck}, {@code retrying}, {@code behind}, {@code unread}, {@code paused},
     *     {@code stalled}, {@code ok} or {@code idle}
     * @param waiting messages that are neither settled nor leased
     * @param leased messages that a consumer has now
     * @param retrying those of the waiting ones that wait for another attempt
     * @param ready the waiting ones that are not retrying
     * @param delayed messages that wait for the end of their delay, which no other number includes; counted up to 100,000
     * @param oldestAt when the first unsettled message was created; null without one
     * @param pushedPerMinute over the last five minutes, like {@code settledPerMinute}, the average of its groups
     * @param pushed messages in each of the last {@value #MINUTES} minutes; the last one is the current minute
     */
    public record QueueBacklog(String queue, String namespace, String task, String state, long waiting, long leased, String oldestAt,
                               long deadLetters, double pushedPerMinute, double settledPerMinute, int[] pushed, int[] settled,
                               List<GroupBacklog> groups, boolean ordered, long retrying, long delayed, boolean keepWithoutReaders,
                               long ready) {
        private static QueueBacklog of(Queue queue, Instant now) {
            return new QueueBacklog(queue.row().name(), queue.row().namespace(), queue.row().task(), Attention.state(queue, now).wireName(),
                most(queue, row -> row.unsettled() - row.leased()), most(queue, GroupRow::leased),
                WireTime.millis(oldest(queue)), queue.deadLetters() == null ? 0 : queue.deadLetters().kept(), queue.pushed().perMinute(now),
                queue.settled().perMinute(now), queue.pushed().last(MINUTES, now), queue.settled().last(MINUTES, now),
                queue.groups().stream().filter(group -> group.row().group() != null).map(group -> GroupBacklog.of(queue, group, now))
                    .toList(), queue.row().ordered(), most(queue, GroupRow::retrying), queue.row().delayed(),
                queue.row().keepWithoutReaders(), most(queue, row -> Math.max(0, row.unsettled() - row.leased() - row.retrying())));
        }
    }

    /** A group on a queue; its fields mean the same as those of the queue. {@code where} is its filter, if it has one. */
    public record GroupBacklog(String consumerGroup, String state, long waiting, long leased, String oldestAt,
                               @JsonInclude(JsonInclude.Include.NON_NULL) @QuotesValues String where, long retrying) {
        private static GroupBacklog of(Queue queue, Group group, Instant now) {
            GroupRow row = group.row();
            return new GroupBacklog(row.group(), Attention.state(queue, group, now).wireName(), row.unsettled() - row.leased(), row.leased(),
                row.first() == null ? null : WireTime.millis(row.first().at()),
                row.filter() == null ? null : WhereParser.ofStored(row.filter()).text(), row.retrying());
        }
    }

    /**
     * What happened on all queues, minute by minute, and what waits now.
     *
     * @param from the start of the first minute
     * @param pushed messages in each minute; the last one is the current minute
     * @param waiting messages that are not settled, each queue as its slowest group sees it
     * @param oldestAt when the first of them was created; null without one
     */
    public record Activity(String capturedAt, String from, long minutes, int[] pushed, int[] settled, long waiting, String oldestAt,
                           long deadLetters, Timers timers) {
    }

    /**
     * The tenant's timers.
     *
     * @param pending counted up to 100,000
     * @param nextAt when the next one is due; null without one
     * @param overdue timers that have been due for 30 seconds
     * @param hours how many are due in each of 24 hours, up to 10,000; empty without timers
     * @param hoursFrom the start of the first of them, which was the current hour when they were counted; null without timers
     */
    public record Timers(long pending, String nextAt, long overdue, List<Long> hours, String hoursFrom) {
        private static Timers of(TimerRow row) {
            return new Timers(row.pending(), WireTime.millis(row.nextAt()), row.overdue(), row.hours(), WireTime.millis(row.hoursFrom()));
        }
    }

    /** What a page shows that is always open: the most urgent items, the last hour, and the queues that need attention most. */
    public record Summary(Verdict attention, Activity activity, Backlogs backlogs) {
    }

    /** What a list of queues is sorted by; equal ones are in the order of their names. */
    private enum Sort {
        ATTENTION, WAITING, OLDEST, NAME;

        private Ranked rank(Queue queue, Instant now) {
            long first = switch (this) {
                case ATTENTION -> Attention.state(queue, now).ordinal();
                case WAITING -> -unsettled(queue);
                case OLDEST, NAME -> 0;
            };
            Instant oldest = this == ATTENTION || this == OLDEST ? oldest(queue) : null;
            return new Ranked(queue, first, oldest == null ? Instant.MAX : oldest);
        }
    }

    /** A queue with its place, which is computed once, because a sort compares each queue many times. */
    private record Ranked(Queue queue, long first, Instant oldest) {
        private static final Comparator<Ranked> ORDER = Comparator.comparingLong(Ranked::first).thenComparing(Ranked::oldest)
            .thenComparing(ranked -> ranked.queue().row().name());
    }

    /** One request of a page that stays open costs less than three. */
    @GET
    @Path("summary")
    @QueueFrom(Source.NOWHERE)
    public Summary summary() {
        if (!latest.exist()) {
            return new Summary(attention.attention(null, "6"), null, null);
        }
        return new Summary(attention.attention(null, "6"), activity(null), backlogs(null, null, null, null, "8", null));
    }

    /** The tenant's queues, as many as were asked for. */
    @GET
    @Path("backlogs")
    @QueueFrom(Source.QUERY)
    public Backlogs backlogs(@QueryParam("queue") String name, @QueryParam("search") String search, @QueryParam("namespace") String namespace,
                             @QueryParam("sort") String sort, @QueryParam("limit") String limit, @QueryParam("offset") String offset) {
        String sought = search == null ? "" : search.toLowerCase(Locale.ROOT);
        String exact = Parameters.name(name);
        String ofNamespace = Parameters.name(namespace);
        Sort order = Parameters.choice("sort", sort, Sort.ATTENTION);
        Page page = Page.of(limit, offset, QUEUES, MAX_QUEUES);
        Figures figures = latest.get();
        Instant now = figures.capturedAt();
        List<Queue> queues = figures.of(caller.get().tenant()).queues().stream()
            .filter(queue -> ofNamespace == null || ofNamespace.equals(queue.row().namespace()))
            .filter(queue -> exact == null || exact.equals(queue.row().name()))
            .filter(queue -> sought.isEmpty() || names(queue).anyMatch(text -> text.toLowerCase(Locale.ROOT).contains(sought)))
            .map(queue -> order.rank(queue, now)).sorted(Ranked.ORDER).map(Ranked::queue).toList();
        return new Backlogs(WireTime.millis(now), queues.size(),
            queues.stream().skip(page.offset()).limit(page.limit()).map(queue -> QueueBacklog.of(queue, now)).toList());
    }

    /** The names of a queue and its groups. */
    private static Stream<String> names(Queue queue) {
        return Stream.concat(Stream.of(queue.row().name()), queue.groups().stream().map(group -> group.row().group()).filter(Objects::nonNull));
    }

    /** The sums of the tenant's queues. */
    @GET
    @Path("activity")
    @QueueFrom(Source.NOWHERE)
    public Activity activity(@QueryParam("minutes") String minutes) {
        int asked = (int) Math.max(1, Math.min(Parameters.number("minutes", minutes, Series.MINUTES), Series.MINUTES));
        Figures figures = latest.get();
        Instant now = figures.capturedAt();
        UUID tenant = caller.get().tenant();
        Tenant held = figures.of(tenant);
        List<Queue> queues = held.queues();
        return new Activity(WireTime.millis(now), WireTime.millis(now.truncatedTo(ChronoUnit.MINUTES).minus(Duration.ofMinutes(asked - 1))),
            asked, Series.sum(queues.stream().map(Queue::pushed).toList(), asked, now),
            Series.sum(queues.stream().map(Queue::settled).toList(), asked, now), sum(queues, BacklogResource::unsettled),
            WireTime.millis(queues.stream().map(BacklogResource::oldest).filter(Objects::nonNull).min(Comparator.naturalOrder()).orElse(null)),
            sum(queues, queue -> queue.deadLetters() == null ? 0 : queue.deadLetters().kept()), Timers.of(held.timers()));
    }

    private static long sum(List<Queue> queues, ToLongFunction<Queue> count) {
        return queues.stream().mapToLong(count).sum();
    }

    private static long most(Queue queue, ToLongFunction<GroupRow> count) {
        return queue.counting().stream().map(Group::row).mapToLong(count).max().orElse(0);
    }

    private static long unsettled(Queue queue) {
        return most(queue, GroupRow::unsettled);
    }

    private static Instant oldest(Queue queue) {
        return queue.counting().stream().map(group -> group.row().first()).filter(Objects::nonNull).map(Place::at)
            .min(Comparator.naturalOrder()).orElse(null);
    }
}
