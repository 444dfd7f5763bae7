package dev.lockstep.append;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.platform.batch.Lanes;
import dev.lockstep.platform.job.PeriodicJob;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A table of due rows with a simulated clock, on which a batch of 250 rows takes 25 ms. */
class CampaignsTest implements DueMessages.Source<CampaignsTest.Row>, Campaigns.Backlog<CampaignsTest.Row>, PeriodicJob.Run {
    private static final int BATCH = 250;
    private static final int CAMPAIGN = 100_000;

    private final NavigableSet<Row> table = new TreeSet<>(Comparator.comparingLong(Row::dueAt).thenComparingInt(Row::id));
    private final Map<Row, Long> late = new HashMap<>();
    private final List<Row> appended = new ArrayList<>();
    private final TreeMap<Long, Runnable> events = new TreeMap<>();
    private final List<Instant> searches = new ArrayList<>();
    private long millis;
    private final Campaigns<Row> campaigns = new Campaigns<>(this, () -> TimeUnit.MILLISECONDS.toNanos(millis));
    private Set<String> locked = Set.of();
    private int ids;
    private int pages;
    private int rowsSearchedInAMilli = Integer.MAX_VALUE;

    record Row(String queue, long dueAt, int id) {
    }

    private Row add(String queue, long dueAt) {
        Row row = new Row(queue, dueAt, ids++);
        table.add(row);
        return row;
    }

    private void add(int rows, IntFunction<String> queue) {
        IntStream.range(0, rows).forEach(i -> add(queue.apply(i), 0));
    }

    private boolean appendAll() {
        return DueMessages.appendAll(this, this, new SideBySide<>(new Lanes(), Thread::new, Row::queue, row -> 1), campaigns);
    }

    private void assertLateAtMost(long most, Row row) {
        assertTrue(late.get(row) <= most, () -> row + " was " + late.get(row) + " ms late");
    }

    @Test
    void otherQueuesPassACampaignAndEachRowIsSearchedFewTimes() {
        add(CAMPAIGN, i -> "campaign");
        List<Row> timeouts = IntStream.range(0, 90).mapToObj(i -> add("orders", 1 + i * 100L)).toList();

        assertTrue(appendAll());
        timeouts.forEach(row -> assertLateAtMost(500, row));
        assertEquals(Set.of(), table);
        assertTrue(pages <= 4, pages + " pages");
        assertTrue(searches.size() <= millis / 400 + 1, searches::toString);
        assertEquals(2, searches.stream().filter(from -> from.toEpochMilli() <= 1).count(), "only these pass the campaign");
    }

    @Test
    void aSlowFirstSearchDelaysTimeoutsOnlyOnce() {
        rowsSearchedInAMilli = 100;
        add(CAMPAIGN, i -> "campaign");
        List<Row> timeouts = IntStream.range(0, 20).mapToObj(i -> add("orders", 1 + i * 250L)).toList();

        appendAll();
        timeouts.forEach(row -> assertLateAtMost(Math.max(600, 1900 - row.dueAt()), row));
    }

    @Test
    void searchesThatStaySlowLeaveTheCampaignMostOfTheTime() {
        rowsSearchedInAMilli = 100;
        add(CAMPAIGN, i -> "campaign");
        add("orders", 0);
        locked = Set.of("orders");

        appendAll();
        assertTrue(millis <= 16_000, "the campaign alone takes 10,000 ms, and took " + millis);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 1000, 20_000})
    void aTimeoutPassesCampaignsThatAlternateInBlocks(int block) {
        add(CAMPAIGN, i -> "campaign-" + i / block % 3);
        Row timeout = add("orders", 1);

        appendAll();
        assertLateAtMost(1000, timeout);
    }

    @Test
    void aSmallerCampaignTakesTurnsWithALargerOne() {
        add(CAMPAIGN, i -> "large");
        add(2000, i -> "small");
        Row last = table.last();

        appendAll();
        assertLateAtMost(1000, last);
    }

    @Test
    void aQueueIsNoLongerLeftOutAfterItsCampaign() {
        add(10_000, i -> "first");
        add(CAMPAIGN, i -> "second");
        Row timeout = add("first", 4000);

        appendAll();
        assertLateAtMost(500, timeout);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 10, 100})
    void withoutACampaignThereIsNoSecondSearch(int block) {
        add(CAMPAIGN, i -> "queue-" + i / block % 10_000);
        List<Row> inOrder = List.copyOf(table);

        appendAll();
        assertEquals(List.of(), searches);
        assertEquals(inOrder, appended);
    }

    @Test
    void aQueueDominatesWithItsShareAndNotWithLess() {
        add(10_000, i -> "queue-" + i % (Campaigns.DOMINANCE_DIVISOR + 1));
        appendAll();
        assertEquals(List.of(), searches);

        add(10_000, i -> "queue-" + i % Campaigns.DOMINANCE_DIVISOR);
        appendAll();
        assertFalse(searches.isEmpty());
    }

    @Test
    void aLateCommitIsFound() {
        add(CAMPAIGN, i -> "campaign");
        events.put(3000L, () -> {
            add("orders", 1000);
            campaigns.lookBack(Duration.ofMillis(millis - 1000));
        });

        appendAll();
        assertLateAtMost(2500, appended.stream().filter(row -> row.queue().equals("orders")).findAny().orElseThrow());
    }

    @Test
    void aRowThatWasLockedIsFoundAgain() {
        add(CAMPAIGN, i -> "campaign");
        Row timeout = add("orders", 1);
        locked = Set.of("orders");
        events.put(2000L, () -> locked = Set.of());

        appendAll();
        assertLateAtMost(2500, timeout);
    }

    @Test
    void onlyAWholePageWithoutProgressCountsAsLocked() {
        add(5000, i -> "locked");
        add(5000, i -> "free");
        locked = Set.of("locked");

        assertFalse(appendAll());
        assertEquals(5000, appended.size());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void eachQueueKeepsItsOrder(int seed) {
        Random dice = new Random(seed);
        for (int block = 0; block < 60; block++) {
            String queue = "queue-" + dice.nextInt(15);
            long dueAt = dice.nextInt(3000);
            IntStream.range(0, dice.nextBoolean() ? 3 : dice.nextInt(8000)).forEach(i -> add(queue, dueAt));
        }
        Map<String, List<Row>> expected = table.stream().collect(Collectors.groupingBy(Row::queue));

        while (!table.isEmpty()) {
            appendAll();
            millis += 10;
        }
        assertFalse(searches.isEmpty());
        assertEquals(expected, appended.stream().collect(Collectors.groupingBy(Row::queue)));
    }

    @Override
    public List<List<Row>> due() {
        pages++;
        return batches(table.stream().takeWhile(row -> row.dueAt() <= millis).limit(50_000).toList());
    }

    @Override
    public Campaigns.Page<Row> dueBeside(List<Row> leftOut, Optional<Instant> from) {
        Instant start = from.orElse(Instant.EPOCH);
        searches.add(start);
        Set<String> queues = leftOut.stream().map(Row::queue).collect(Collectors.toSet());
        long now = millis;
        List<Row> read = table.tailSet(new Row("", start.toEpochMilli(), -1)).stream().takeWhile(row -> row.dueAt() <= now).toList();
        millis += read.size() / rowsSearchedInAMilli;
        List<Row> due = read.stream().filter(row -> !queues.contains(row.queue())).limit(10_000).toList();
        return new Campaigns.Page<>(batches(due), Instant.ofEpochMilli(due.isEmpty() ? now : due.get(0).dueAt()));
    }

    private static List<List<Row>> batches(List<Row> due) {
        return IntStream.iterate(0, start -> start < due.size(), start -> start + BATCH)
            .mapToObj(start -> due.subList(start, Math.min(due.size(), start + BATCH))).toList();
    }

    @Override
    public boolean append(List<Row> batch) {
        List<Row> free = batch.stream().filter(row -> !locked.contains(row.queue()) && table.contains(row)).toList();
        millis += free.size() / 10;
        for (Row row : free) {
            table.remove(row);
            appended.add(row);
            late.put(row, millis - row.dueAt());
        }
        while (!events.isEmpty() && events.firstKey() <= millis) {
            events.pollFirstEntry().getValue().run();
        }
        return !free.isEmpty();
    }

    @Override
    public Object queueOf(Row row) {
        return row.queue();
    }

    @Override
    public int messagesOf(Row row) {
        return 1;
    }

    @Override
    public void setAside(List<Row> batch, RuntimeException failure, PeriodicJob.Run run) {
        throw failure;
    }

    @Override
    public boolean continues() {
        return true;
    }

    @Override
    public void failed(String what, Throwable why) {
        throw new AssertionError(what, why);
    }

    @Override
    public void repeat() {
        throw new AssertionError("nothing asks for another run");
    }
}
