package dev.lockstep.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.client.Consumer;
import dev.lockstep.client.LockstepClient;
import dev.lockstep.client.Subscription;
import dev.lockstep.step.Expiry;
import dev.lockstep.step.KeyOperation;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.step.StepFailedException;
import dev.lockstep.step.StepRefusedException;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.Json;
import dev.lockstep.testing.SqlSession;
import dev.lockstep.testing.StepRequest;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.worker.bank.Debit;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A random history of a bank. Transfers come over HTTP, in SQL, from a Java caller and from the client. Each passes a transactional
 * handler with a cached entity, a work queue with lists, a regular handler, the client's consumer and a worker that commits
 * over HTTP or in SQL, while {@link Disturbances} happen and {@link Bookkeepers} read along. Nothing may be lost, done twice or out of
 * order. {@code -Dhistory.seed} repeats the choices of a run, and {@code -Dhistory.rounds} makes it long.
 */
public final class BankHistory {
    private static final List<String> QUEUES = List.of("transfers", "credits", "statements", "audits", "fees");
    private static final List<String> PASSING = List.of("throw", "retry", "abandon", "sqlError", "rollbackOnly");
    private static final List<String> KEPT = List.of("completed", "archived");
    private static final List<String> FINAL = List.of("completed", "completed", "completed", "completed", "archived", "archived",
        "deadLetter", "hopeless");
    private static final long BALANCE = 1_000_000;
    private static final int ACCOUNTS = 6;
    private static final int TRANSFERS = 120;
    private static final int TRANSFERS_PER_DISTURBANCE = 5;

    private final long seed = Long.getLong("history.seed", new Random().nextLong());
    private final Random random = new Random(seed);
    private final List<Bank> banks;
    private final List<Broker> brokers;
    private final Broker broker;
    private final TestDatabase database;
    private final Disturbances disturbances;
    private final LockstepClient client;
    private boolean usesSql = true;

    /** Prepares a history on nodes that have the {@link Bank}. */
    public BankHistory(List<Integer> ports, TestDatabase database) {
        this.database = database;
        banks = ports.stream().map(port -> new Bank(port, database)).toList();
        brokers = ports.stream().map(port -> new Broker(Http.to(port))).toList();
        broker = brokers.get(0);
        disturbances = new Disturbances(broker.http(), database, random, QUEUES);
        client = new LockstepClient(URI.create("http://localhost:" + ports.get(ports.size() - 1)));
    }

    /** For a cell that Citus distributes, which refuses pushes and acks in SQL. */
    public BankHistory withoutSql() {
        usesSql = false;
        return this;
    }

    /** Plays and checks the history. Before each five transfers it calls the code with their number in the round, from 0 to 23. */
    public void run(IntConsumer meanwhile) {
        System.out.println("the bank's history has -Dhistory.seed=" + seed);
        assertEquals("f", database.text("select ordered from lockstep.queue where name = 'fees'"), "the bank declares a work queue");
        Consumer statements = client.consume(Subscription.to("statements", "clerks").concurrency(2).leaseSeconds(3), (message, any) -> {
            Debit debit = message.as(Debit.class);
            return new Step().key(KeyOperation.increment("stated", debit.account(), debit.amount(), Expiry.NEVER))
                .push(Push.to("audits", debit).partition(debit.account()));
        });
        try (statements; Bookkeepers books = usesSql ? new Bookkeepers(client, database) : null) {
            for (int round = 0; round < Integer.getInteger("history.rounds", 1); round++) {
                play(round == 0, meanwhile, books);
            }
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError("with -Dhistory.seed=" + seed + ": " + e.getMessage(), e);
        }
    }

    private void play(boolean allHaveRetention, IntConsumer meanwhile, Bookkeepers books) {
        QUEUES.forEach(queue -> disturbances.configure(queue, Map.of("retryLimit", 100, "leaseTime", 3,
            "retentionEnabled", random.nextBoolean() || allHaveRetention, "completedRetentionSeconds", 1)));
        List<String> accounts = Stream.generate(() -> banks.get(0).open(BALANCE)).limit(ACCOUNTS).toList();
        List<Debit> transfers = IntStream.range(0, TRANSFERS).mapToObj(i -> transfer(pick(accounts), i)).toList();
        // the HTTP worker has no group; it looks once, and comes back only after another group and retention have been there
        audit("ledger");
        for (int i = 0; i < TRANSFERS; i += TRANSFERS_PER_DISTURBANCE) {
            meanwhile.accept(i / TRANSFERS_PER_DISTURBANCE);
            Runnable end = disturbances.begin();
            try {
                transfers.subList(i, i + TRANSFERS_PER_DISTURBANCE).forEach(this::order);
            } finally {
                end.run();
            }
        }
        awaitAllHandled();
        Disturbances.succeed(() -> broker.pop("audits", "consumerGroup=quick&subscriptionMode=all&autoAck=true&partitions=64&batch=999"));
        awaitRetention();
        IntStream.range(0, 20).forEach(again -> order(pick(transfers)));
        awaitAllHandled();
        String ledger = Broker.unique("ledger");
        ScriptedMessages.await().until(() -> !audit(ledger));
        List<JsonNode> audited = broker.drain(ledger);
        accounts.forEach(account -> check(account, transfers.stream().filter(debit -> debit.account().equals(account)).toList(), audited,
            books));
    }

    private <T> T pick(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    private Debit transfer(String account, int number) {
        List<String> endings = new ArrayList<>();
        while (random.nextInt(4) == 0) {
            endings.add(pick(PASSING));
        }
        endings.add(pick(FINAL));
        return new Debit(account + "-" + number, account, 1 + random.nextInt(100), endings, false);
    }

    /** Repeats the order until it is known to be stored. */
    private void order(Debit debit) {
        Bank bank = pick(banks);
        Broker node = pick(brokers);
        if (random.nextInt(10) == 0) {
            bank.call("withdrawn", new Debit("withdrawn-" + debit.id(), debit.account(), 7, KEPT, false));
        }
        Callable<Boolean> way = pick(List.of(
            () -> !Disturbances.succeed(() -> node.push("transfers", debit.account(), debit.id(), debit)).isEmpty(),
            () -> Set.of("ORDERED", "DUPLICATE").contains(bank.call("order", debit).text()),
            () -> orderByClient(debit), () -> usesSql ? orderInSql(debit) : orderByClient(debit)));
        ScriptedMessages.await().pollDelay(Duration.ZERO).until(way);
    }

    /** Waits for the append, because the next order may come over HTTP. */
    private boolean orderInSql(Debit debit) {
        try (SqlSession sql = SqlSession.open(database)) {
            sql.run("select lockstep.push('transfers', ?, ?, ?)", Json.write(debit), debit.account(), debit.id()).commit();
            SqlSession.awaitMoved(database, "transfers");
            return true;
        } catch (AssertionError disturbed) {
            return false;
        }
    }

    private boolean orderByClient(Debit debit) {
        try {
            client.apply(new Step().push(Push.to("transfers", debit).partition(debit.account()).transactionId(debit.id())));
            return true;
        } catch (StepRefusedException e) {
            return e.reason() == StepRefusedException.Reason.DUPLICATE;
        } catch (StepFailedException e) {
            return false;
        }
    }

    /** One pop of the HTTP worker, and its step. Returns whether there were messages. */
    private boolean audit(String ledger) {
        JsonNode messages = Disturbances.succeed(() -> broker.pop("audits", "batch=7&leaseSeconds=60")).path("messages");
        if (!messages.isEmpty() && usesSql && random.nextBoolean()) {
            auditInSql(ledger, messages);
            return true;
        }
        StepRequest step = new StepRequest();
        messages.forEach(message -> step.ack(message).push(ledger, message.get("partition").asText(), null, message.at("/data/id")));
        if (!messages.isEmpty()) {
            Disturbances.succeed(() -> broker.commit(step));
        }
        return !messages.isEmpty();
    }

    private void auditInSql(String ledger, JsonNode messages) {
        disturbances.configure(ledger, Map.of());
        try (SqlSession sql = SqlSession.open(database)) {
            messages.forEach(message -> sql.ack(message)
                .run("select lockstep.push(?, ?, ?)", ledger, message.at("/data/id").toString(), message.get("partition").asText()));
            sql.commit();
        }
        SqlSession.awaitMoved(database, ledger);
    }

    private void awaitAllHandled() {
        ScriptedMessages.await().pollInterval(Duration.ofMillis(200)).untilAsserted(() -> assertEquals(List.of(), database.texts("""
            select q.name || ' ' || p.name from lockstep.queue q join lockstep.partition p on p.queue_id = q.id
            left join lockstep.cursor c on c.partition_id = p.id
            where q.name in ('transfers', 'credits', 'statements', 'fees') and (coalesce(c.committed + 1, 0) < p.next_offset
                or exists (select from lockstep.open_message o where o.partition_id = p.id))""")));
    }

    /** Retention has looked at everything before once it has removed a message that is pushed now. */
    private void awaitRetention() {
        String queue = Broker.unique("short-lived");
        disturbances.configure(queue, Map.of("retentionEnabled", true, "retentionSeconds", 2, "dedupWindowSeconds", 0));
        Disturbances.succeed(() -> broker.push(queue, queue, null, 1));
        ScriptedMessages.await().pollInterval(Duration.ofMillis(200))
            .until(() -> database.number("select log_start from lockstep.partition where name = ?", queue) > 0);
    }

    private void check(String account, List<Debit> ordered, List<JsonNode> audited, Bookkeepers books) {
        List<Debit> done = ordered.stream().filter(debit -> KEPT.contains(debit.endings().get(debit.endings().size() - 1))).toList();
        List<String> ids = done.stream().map(Debit::id).toList();
        long sum = done.stream().mapToLong(Debit::amount).sum();
        assertEquals(ids, database.texts("select debit from bank_entry where account = ? order by id", account), "entries");
        assertEquals(ids.stream().sorted().toList(), database.texts("select debit from bank_fee where account = ? order by 1", account));
        if (usesSql) {
            books.check(account, ids);
        }
        banks.forEach(bank -> bank.assertBalance(BALANCE - sum, account));
        for (String total : List.of("debited", "credited", "stated", "charged")) {
            assertEquals(sum, broker.key(total, account).path("value").asLong(), total);
        }
        assertEquals(ids, audited.stream().filter(message -> message.get("partition").asText().equals(account))
            .map(message -> message.get("data").asText()).toList(), "audited");
        assertEquals(ordered.stream().filter(debit -> !done.contains(debit)).map(Debit::id).toList(), database.texts(
            "select transaction_id from lockstep.dead_letter where payload like ? order by message_offset", "%" + account + "%"), "dead");
        for (Debit debit : ordered) {
            // an observer sees a failure if the answer to a commit is lost
            String observed = banks.stream().map(bank -> bank.ask("observed", debit.id())).toList().toString();
            assertTrue(observed.split("success", -1).length - 1 <= (done.contains(debit) ? 1 : 0), observed);
        }
    }
}
