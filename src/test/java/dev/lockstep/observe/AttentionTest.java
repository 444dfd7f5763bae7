package dev.lockstep.observe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.observe.Attention.Item;
import dev.lockstep.observe.Attention.Kind;
import dev.lockstep.observe.Attention.State;
import dev.lockstep.observe.Figures.Group;
import dev.lockstep.observe.Figures.Queue;
import dev.lockstep.observe.Figures.Tenant;
import dev.lockstep.observe.StatisticsRepository.DeadLetterRow;
import dev.lockstep.observe.StatisticsRepository.GroupRow;
import dev.lockstep.observe.StatisticsRepository.Place;
import dev.lockstep.observe.StatisticsRepository.QueueRow;
import dev.lockstep.observe.StatisticsRepository.TimerRow;
import dev.lockstep.retention.RetentionHold;
import dev.lockstep.schedule.StalledSchedule;
import dev.lockstep.step.Ack;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class AttentionTest {
    private static final Instant NOW = Instant.parse("2026-12-17T12:00:00Z");
    private static final int LATE = (int) Attention.LATE.toSeconds();
    private static final TimerRow NO_TIMERS = TimerRow.NONE;

    private static Instant ago(long seconds) {
        return NOW.minusSeconds(seconds);
    }

    /** A group whose first message is so old, and that has settled one so many seconds ago; -1 for never. */
    private static Group group(String name, int firstAge, int settledAge) {
        return new Group(new GroupRow(1, name, 14, 0, 1, settledAge < 0 ? null : ago(settledAge), place(firstAge), null, null, 0,
            0, null, null, null, 0, null), Series.NONE);
    }

    private static Group holding(int firstAge, int settledAge, int heldAge) {
        return new Group(new GroupRow(1, "billing", 14, 0, 1, ago(settledAge), place(firstAge),
            new Place(ago(heldAge), 7, "order-7", "no such customer"), null, 0, 0, null, null, null, 0, null), Series.NONE);
    }

    private static Place place(int age) {
        return new Place(ago(age), 42, "p", null);
    }

    private static Queue queue(long leaseSeconds, long delaySeconds, Group... groups) {
        return queue(leaseSeconds, delaySeconds, null, groups);
    }

    private static Queue queue(long leaseSeconds, long delaySeconds, DeadLetterRow letters, Group... groups) {
        return new Queue(new QueueRow(1, UUID.randomUUID(), "orders", "", "", leaseSeconds, delaySeconds, 9, true, 0, true, false),
            List.of(groups), letters, Series.NONE, Series.NONE);
    }

    private static List<Item> items(Queue queue) {
        return Attention.items(new Tenant(List.of(queue), NO_TIMERS), NOW);
    }

    private static State state(Queue queue) {
        return Attention.state(queue, NOW);
    }

    @Test
    void aGroupThatSettlesNothingForFiveMinutesIsStuck() {
        assertEquals(State.STALLED, state(queue(60, 0, group("billing", LATE, LATE))));
        assertEquals(State.STUCK, state(queue(60, 0, group("billing", LATE + 1, LATE + 1))));
        assertEquals(State.STUCK, state(queue(60, 0, group("billing", LATE + 1, -1))));
        assertEquals(State.OK, state(queue(60, 0, group("billing", 10, LATE + 1))));
    }

    @Test
    void aGroupThatSettlesOtherMessagesIsBehind() {
        assertEquals(State.BEHIND, state(queue(60, 0, group("billing", LATE + 1, 10))));
        assertEquals(State.OK, state(queue(60, 0, group("billing", LATE, 10))));
    }

    @Test
    void aPartitionWhoseFirstMessageWasReceivedAndNotSettledIsStuck() {
        assertEquals(State.BEHIND, state(queue(60, 0, holding(900, 10, LATE))));
        Queue stuck = queue(60, 0, holding(900, 10, 720));

        assertEquals(State.STUCK, state(stuck));
        Item item = items(stuck).get(0);
        assertEquals("billing has not settled the next message on partition order-7 of orders for 12 minutes; 14 messages waiting",
            item.message());
        assertEquals(7, item.place().partitionId());
        assertEquals(ago(720), item.since());
        assertEquals("no such customer", item.error());
    }

    @Test
    void aMessageThatFailsAgainAndAgainIsRetrying() {
        Item item = items(queue(60, 0, failing(20, 5))).get(0);

        assertEquals(Kind.RETRYING, item.kind());
        assertEquals("billing has failed 3 times to process a message on partition order-7 of orders; 14 messages waiting",
            item.message());
        assertEquals("no such customer", item.error());
    }

    private static Group failing(int age, int behind) {
        Place order = new Place(ago(age), 7, "order-7", "no such customer");
        return new Group(new GroupRow(1, "billing", 14, 0, 1, ago(10), place(20), null, order, 3, behind, null, null, null, 0, null),
            Series.NONE);
    }

    @Test
    void aMessageThatBlocksOthersForAMinuteIsUrgent() {
        assertFalse(items(queue(60, 0, failing(60, 5))).get(0).isUrgent());
        assertTrue(items(queue(60, 0, failing(61, 5))).get(0).isUrgent());
        assertFalse(items(queue(60, 0, failing(61, 0))).get(0).isUrgent(), "nothing waits behind it");
        assertFalse(items(queue(60, 3600, failing(3600, 5))).get(0).isUrgent(), "its queue has held it back");
    }

    @Test
    void aPausedGroupIsNotStuck() {
        Group paused = new Group(new GroupRow(1, "billing", 14, 0, 1, ago(9000), place(9000), place(9000), null, 0, 0,
                ago(600), null, null, 0, null),
                Series.NONE);
        Item item = items(queue(60, 0, paused)).get(0);

        assertEquals(Kind.PAUSED, item.kind());
        assertEquals(ago(600), item.since());
        assertEquals("billing receives no messages from orders because it is paused; 14 messages waiting",
            item.message());
    }

    @Test
    void aMessageMayTakeAsLongAsItsLease() {
        assertEquals(State.BEHIND, state(queue(1800, 0, group("billing", 1800, -1))));
        assertEquals(State.STUCK, state(queue(1800, 0, group("billing", 1801, -1))));
    }

    @Test
    void aMessageThatItsQueueHoldsBackIsNotLate() {
        assertEquals(State.OK, state(queue(60, 3600, group("billing", 3600 + 30, -1))));
        assertEquals(State.STUCK, state(queue(60, 3600, group("billing", 3600 + LATE + 1, -1))));
    }

    @Test
    void aQueueThatNobodyHasReadIsUnreadAfterAMinute() {
        assertEquals(State.OK, state(queue(60, 0, group(null, 60, -1))));
        Queue unread = queue(60, 0, group(null, 61, -1));

        assertEquals(State.UNREAD, state(unread));
        assertEquals("No consumer has read orders; 14 messages waiting", items(unread).get(0).message());
    }

    @Test
    void popsWithoutAGroupCountBesideAGroupOnceTheyHaveSettledSomething() {
        Group tried = new Group(new GroupRow(1, Ack.QUEUE_MODE, 14, 0, 0, null, place(9000), null, null, 0, 0, null, null, null, 0, null),
            Series.NONE);

        assertEquals(State.STUCK, state(queue(60, 0, tried)));
        assertEquals(State.OK, state(queue(60, 0, tried, group("billing", 5, 5))));
        assertEquals(State.STUCK, state(queue(60, 0, group(Ack.QUEUE_MODE, 9000, 9000), group("billing", 5, 5))));
    }

    @Test
    void aStalledScheduleIsUrgentIfItFailsOrNobodyReadsForIt() {
        Group atWork = new Group(new GroupRow(1, "billing", 1, 1, 0, null, place(40), null, null, 0, 0, null, null, null, 0, null),
            Series.NONE);

        assertEquals(List.of(true), urgencyOfSchedule(null, group("audit", 40, 5)));
        assertEquals(List.of(false), urgencyOfSchedule(null, group("billing", 40, 50)));
        assertEquals(List.of(), urgencyOfSchedule(null, atWork));
        assertEquals(List.of(true), urgencyOfSchedule("the queue is full", atWork));
    }

    @Test
    void aGroupBlocksRetentionAfterFiveMinutesOrItsLeaseTime() {
        assertEquals(List.of(), holding(queue(60, 0), 0, LATE));
        assertEquals(List.of(Kind.BLOCKS_RETENTION), holding(queue(60, 0), 0, LATE + 1));
        assertEquals(List.of(), holding(queue(60, 0), -1, LATE + 1), "retention would not delete it yet");
        assertEquals(List.of(), holding(queue(1800, 0), 0, 1800));
        assertEquals(List.of(Kind.BLOCKS_RETENTION), holding(queue(1800, 0), 0, 1801));
    }

    @Test
    void aGroupThatIsPausedOrHeldBackHasNotStoppedReading() {
        GroupRow paused = new GroupRow(1, "billing", 14, 0, 1, null, place(9000), null, null, 0, 0, ago(600), null, null, 0, null);
        GroupRow held = new GroupRow(1, "billing", 14, 0, 1, null, place(9000), null, null, 0, 0, null, null, null, 0, ago(10));

        assertEquals(List.of(Kind.PAUSED), holding(queue(60, 0, new Group(paused, Series.NONE)), 0, 9000));
        assertEquals(List.of(), holding(queue(60, 8990, new Group(held, Series.NONE)), 0, 9000));
    }

    private static List<Kind> holding(Queue queue, int deletableFor, int quietFor) {
        RetentionHold hold = new RetentionHold(1, "billing", ago(9000), ago(deletableFor), ago(quietFor));
        return items(new Queue(queue.row(), queue.groups(), queue.counting(), null, Series.NONE, Series.NONE, List.of(hold))).stream()
            .map(Item::kind).toList();
    }

    @Test
    void aTrialPopDoesNotReadForASchedule() {
        Group tried = new Group(new GroupRow(1, Ack.QUEUE_MODE, 14, 0, 0, null, place(9000), null, null, 0, 0, null, null, null, 0, null),
            Series.NONE);
        StalledSchedule schedule = new StalledSchedule(UUID.randomUUID(), "nightly", "orders", Ack.QUEUE_MODE, ago(40), null);
        Tenant tenant = new Tenant(List.of(queue(60, 0, tried, group("billing", 5, 5))), NO_TIMERS);

        assertTrue(Attention.of(schedule, tenant, NOW).orElseThrow().isUrgent());
    }

    private static List<Boolean> urgencyOfSchedule(String error, Group reader) {
        StalledSchedule schedule = new StalledSchedule(UUID.randomUUID(), "nightly", "orders", "billing", ago(40), error);
        return Attention.of(schedule, new Tenant(List.of(queue(60, 0, reader)), NO_TIMERS), NOW).stream().map(Item::isUrgent).toList();
    }

    @Test
    void aQueueWithoutMessagesIsIdle() {
        Group settled = new Group(new GroupRow(1, "billing", 0, 0, 9, ago(9000), null, null, null, 0, 0, null, null, null, 0, null),
            Series.NONE);

        assertEquals(State.IDLE, state(queue(60, 0)));
        assertEquals(State.IDLE, state(queue(60, 0, settled)));
        assertEquals(State.OK, state(queue(60, 0, new Group(settled.row(), Series.NONE.plus(1, ago(10), NOW)))));
    }

    @Test
    void saysHowLongAGroupNeedsToCatchUp() {
        Group behind = group("billing", LATE + 1, 10);
        Queue faster = new Queue(queue(60, 0).row(), List.of(behind), null, Series.NONE.plus(50, ago(300), NOW),
            Series.NONE.plus(85, ago(300), NOW));
        Queue slower = new Queue(queue(60, 0).row(), List.of(behind), null, Series.NONE.plus(50, ago(300), NOW), Series.NONE);

        assertEquals(120, items(faster).get(0).secondsToCatchUp());
        assertNull(items(slower).get(0).secondsToCatchUp());
    }

    @Test
    void deadLettersNeedAttentionForAnHour() {
        DeadLetterRow recent = new DeadLetterRow(1, 9, 3, ago(3000), ago(3599), "billing", "no such customer", 9);
        DeadLetterRow old = new DeadLetterRow(1, 9, 3, ago(7000), ago(3600), "billing", "no such customer", 9);

        assertEquals("3 new dead letters in orders", items(queue(60, 0, recent)).get(0).message());
        DeadLetterRow skipped = new DeadLetterRow(1, 9, 0, null, null, null, null, 9);
        assertEquals(List.of(), items(queue(60, 0, old)));
        assertEquals(List.of(), items(queue(60, 0, skipped)));
    }

    @Test
    void timersAreOverdueAfterHalfAMinute() {
        assertEquals(List.of(), Attention.items(new Tenant(List.of(), new TimerRow(null, 1, 0, ago(30), 1, NOW, List.of())), NOW));
        assertEquals(Kind.TIMERS_OVERDUE, Attention.items(new Tenant(List.of(), new TimerRow(null, 1, 1, ago(31), 1, NOW, List.of())), NOW).get(0).kind());
    }

    @Test
    void theMostUrgentComesFirst() {
        List<Item> items = Attention.items(new Tenant(List.of(queue(60, 0, group(null, 9000, -1)), queue(60, 0, group("a", 400, 1)),
            queue(60, 0, group("b", 400, -1)), queue(60, 0, group("c", 500, -1))), NO_TIMERS), NOW);

        assertEquals(List.of("c", "b", "a"), items.stream().map(Item::consumerGroup).limit(3).toList());
        assertEquals(Kind.UNREAD, items.get(3).kind());
    }

    @Test
    void aGroupWhoseConsumersAreGoneIsStalledAfterHalfAMinute() {
        assertEquals(State.OK, state(queue(300, 0, group("billing", 90, 30))));
        assertEquals("billing has settled nothing on orders for 31 seconds; 14 messages waiting",
            items(queue(300, 0, group("billing", 90, 31))).get(0).message());
    }

    @Test
    void aGroupWithALeaseIsStalledAfterAMinuteWithoutANotice() {
        assertEquals(State.OK, state(leasedFor(60)));
        assertEquals(State.STALLED, state(leasedFor(61)));
        assertEquals(List.of(), items(leasedFor(61)));
    }

    private static Queue leasedFor(int age) {
        return queue(300, 0, new Group(new GroupRow(1, "billing", 14, 1, 1, null, place(age), null, null, 0, 0, null, null, null, 0, null),
            Series.NONE));
    }
}
