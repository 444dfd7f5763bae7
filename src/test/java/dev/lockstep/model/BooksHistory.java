package dev.lockstep.model;

import static dev.lockstep.model.ServedQueue.fields;
import static dev.lockstep.model.ServedQueue.ok;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.model.books.Bookkeepers;
import dev.lockstep.model.books.Books;
import dev.lockstep.spring.LockstepListeners;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Management;
import dev.lockstep.testing.ServerProcess;
import dev.lockstep.testing.relay.AimedCommit;
import dev.lockstep.testing.relay.Fate;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/**
 * A seeded history for the consumers that the model cannot drive call by call. In each round the relay delays or breaks one consumer's
 * commit, while the others work too. Then each job must be booked once and in order, the caches must agree with the database, and no lease
 * may be left. Leases last longer than any wait of the test.
 */
final class BooksHistory {
    private static final int LONG_LEASE_SECONDS = 300;
    private static final int SHORT_LEASE_SECONDS = 4;
    private static final Duration BEYOND_TIMEOUT = Duration.ofSeconds(Long.parseLong(Bookkeepers.TIMEOUT_SECONDS)).plusMillis(500);
    private static final String LEASED = """
        select q.name from lockstep.queue q join lockstep.partition p on p.queue_id = q.id where q.name = upper(q.name) and p.id in (
            select partition_id from lockstep.cursor where lease_id is not null union select partition_id from lockstep.open_message)""";

    /** Each consumer reads a queue that is named after it. */
    enum Keeper {
        HANDLER(true), LIST_HANDLER(false), GROUPED_BEAN(true), BEAN(false), LISTENER(true), LIST_LISTENER(false);

        final boolean isOrdered;

        Keeper(boolean isOrdered) {
            this.isOrdered = isOrdered;
        }
    }

    /** What else happens while the commit waits. */
    private enum Event { NOTHING, TIMEOUT, STOP }

    private record Line(Keeper keeper, String partition) {
        @Override
        public String toString() {
            return keeper + "/" + partition;
        }
    }

    private final FaultyNodes nodes;
    private final LockstepListeners listeners;
    private final long seed;
    private final Dice dice;
    private final List<ServerProcess> running;
    /** The number of jobs that were pushed to each line. */
    private final Map<Line, Integer> jobs = new LinkedHashMap<>();
    private final List<String> log = new ArrayList<>();
    private CompletableFuture<Void> pushing;

    BooksHistory(FaultyNodes nodes, LockstepListeners listeners, long seed) {
        this.nodes = nodes;
        this.listeners = listeners;
        this.seed = seed;
        dice = new Dice(seed, 0);
        running = new ArrayList<>(nodes.all);
        for (Keeper keeper : Keeper.values()) {
            IntStream.range(0, keeper.isOrdered ? 2 : 1).forEach(i -> jobs.put(new Line(keeper, Broker.unique("p")), 0));
        }
        configure(LONG_LEASE_SECONDS);
        jobs.keySet().forEach(line -> Stream.of(nodes.get(0).httpPort(), nodes.get(1).httpPort(), SpringBooks.NODE).forEach(node ->
            nodes.database.execute("insert into public.account values (?, 0)", Books.account(line.toString(), node))));
    }

    private void configure(int leaseSeconds) {
        for (Keeper keeper : Keeper.values()) {
            post("configure", Map.of("queue", keeper, "options", Map.of("ordered", keeper.isOrdered, "retryLimit", 1000,
                "leaseTime", leaseSeconds)));
        }
    }

    private void post(String path, Object body) {
        ok(FaultyWire.repeat(dice.among(running).http(), "POST", path, body, Map.of("Idempotency-Key", UUID.randomUUID().toString())));
    }

    /** Six passes give each consumer each fate. The passes may be spread over successive seeds. */
    void run(int passes) {
        explaining(() -> LongStream.range(seed * passes, (seed + 1) * passes).forEach(pass -> Stream.of(Keeper.values())
            .forEach(keeper -> round(keeper, Fate.values()[Math.floorMod(pass + keeper.ordinal(), Fate.values().length)]))));
    }

    private void round(Keeper keeper, Fate fate) {
        boolean isLeasedFirst = keeper != Keeper.HANDLER && keeper != Keeper.GROUPED_BEAN;
        boolean hitsClaim = isLeasedFirst && dice.percent(30);
        Event event = dice.of(Event.NOTHING, Event.NOTHING, Event.NOTHING, Event.STOP, Event.STOP, Event.TIMEOUT);
        Duration hold = event == Event.TIMEOUT ? BEYOND_TIMEOUT : Duration.ofMillis(dice.of(10, 100, 400));
        log.add("the %s of %s is %s, and meets %s".formatted(hitsClaim ? "claim" : "work", keeper, new Mishap(fate, hold), event));
        Predicate<String> commit = Commit.SETTLEMENT.with('"' + keeper.name() + "/").and(text -> !text.contains("public.booking"));
        try (AimedCommit aimed = nodes.relay.aim(fate, hitsClaim ? commit : work(keeper))) {
            push(keeper);
            aimed.awaitCaught();
            nodes.count(keeper + (hitsClaim ? " claim" : ""), fate);
            CompletableFuture<Void> stop = inThread(() -> switchIf(event == Event.STOP, keeper, false));
            aimed.releaseAfter(hold).awaitEnd();
            stop.join();
        }
        nodes.awaitDatabase();
        switchIf(event == Event.STOP, keeper, true);
        check();
    }

    private static Predicate<String> work(Keeper keeper) {
        String job = "(?s).*(?<![A-Z_])" + keeper + "/.*";
        return text -> text.contains("public.booking") && text.matches(job);
    }

    /** The second node ends during a commit. It need not release its leases, so they are short. */
    void stopNode(Consumer<ServerProcess> how) {
        configure(SHORT_LEASE_SECONDS);
        Keeper keeper = dice.of(Keeper.HANDLER, Keeper.LIST_HANDLER, Keeper.GROUPED_BEAN, Keeper.BEAN);
        Mishap mishap = new Mishap(dice.of(Fate.SLOW, Fate.ANSWERED_LATE, Fate.LANDS_AFTER_BREAK), Duration.ofSeconds(1));
        log.add("the work of %s is %s, and its node ends".formatted(keeper, mishap));
        ServerProcess ending = running.remove(1);
        explaining(() -> {
            switchOn(nodes.get(0), keeper, false);
            try (AimedCommit aimed = nodes.relay.aim(mishap.fate(), work(keeper))) {
                push(keeper);
                aimed.awaitCaught().releaseAfter(mishap.hold());
                how.accept(ending);
            }
            switchOn(nodes.get(0), keeper, true);
            check();
        });
    }

    /** Pushes in a separate thread, because a job's delayed commit may block the response. */
    private void push(Keeper surely) {
        List<Map<String, Object>> items = new ArrayList<>();
        jobs.replaceAll((line, before) -> {
            int after = before + (line.keeper() == surely ? dice.of(2, 4) : dice.of(0, 0, 2));
            IntStream.range(before, after).forEach(number -> items.add(fields("queue", line.keeper(), "payload", line + " " + number,
                "partition", line.keeper().isOrdered ? line.partition() : null)));
            return after;
        });
        ServerProcess node = dice.among(running);
        pushing = inThread(() -> ok(FaultyWire.repeat(node.http(), "POST", "push", Map.of("items", items),
            Map.of("Idempotency-Key", UUID.randomUUID().toString()))));
    }

    private static CompletableFuture<Void> inThread(Runnable code) {
        return CompletableFuture.runAsync(code, task -> new Thread(task).start());
    }

    private void switchIf(boolean condition, Keeper keeper, boolean runs) {
        if (!condition) {
            return;
        }
        if (keeper == Keeper.LISTENER || keeper == Keeper.LIST_LISTENER) {
            Consumer<String> change = runs ? listeners::start : listeners::stop;
            change.accept(keeper.name());
        } else {
            running.stream().map(node -> inThread(() -> switchOn(node, keeper, runs))).toList().forEach(CompletableFuture::join);
        }
    }

    private static void switchOn(ServerProcess node, Keeper keeper, boolean runs) {
        if (keeper == Keeper.HANDLER || keeper == Keeper.LIST_HANDLER) {
            ok(node.http().post(Books.PATH + "?queue=" + keeper + "&runs=" + runs, Map.of()));
            return;
        }
        try (Management management = Management.of(node.managementPort())) {
            management.execute(runs ? "start-delivery" : "stop-delivery", request -> { }, "deployment", "books.war", "subsystem", "ejb3",
                "message-driven-bean", keeper.name());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void check() {
        pushing.join();
        try (Connection connection = nodes.database.open()) {
            JdbcTemplate sql = new JdbcTemplate(new SingleConnectionDataSource(connection, true));
            Awaitility.await().pollInSameThread().untilAsserted(() -> {
                jobs.forEach((line, count) -> assertEquals(IntStream.range(0, count).boxed().toList(), sql.queryForList(
                    "select number from public.booking where line = ? order by " + (line.keeper().isOrdered ? "place" : "number"),
                    Integer.class, line.toString()), () -> "the bookings of " + line));
                assertEquals(List.of(), sql.queryForList(LEASED, String.class), "the queues with a lease or an open message");
            });
            jobs.keySet().stream().filter(line -> line.keeper().isOrdered).forEach(line -> checkAccounts(sql, line));
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    private void checkAccounts(JdbcTemplate sql, Line line) {
        assertEquals(-jobs.get(line), sql.queryForObject("select sum(balance) from public.account where id like ?", Integer.class,
            Books.account(line.toString(), "%")), () -> "the balance of " + line);
        for (ServerProcess node : line.keeper() == Keeper.LISTENER ? List.<ServerProcess>of() : running) {
            String account = Books.account(line.toString(), node.httpPort());
            int stored = sql.queryForObject("select balance from public.account where id = ?", Integer.class, account);
            String seen = ServedQueue.await(() -> node.http().get(Books.PATH + "?account=" + account).text(),
                text -> text.endsWith(" cached"));
            assertEquals(stored + " cached", seen, account);
        }
    }

    private void explaining(Runnable code) {
        try {
            code.run();
        } catch (RuntimeException | AssertionError e) {
            throw new AssertionError("-Dmodel.seed=%d:%n%s%nBut: %s".formatted(seed, String.join("\n", log), e), e);
        }
    }
}
