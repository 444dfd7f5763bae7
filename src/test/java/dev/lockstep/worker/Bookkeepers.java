package dev.lockstep.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.zaxxer.hikari.HikariDataSource;
import dev.lockstep.client.LockstepClient;
import dev.lockstep.client.RemoteLockstep.Consuming;
import dev.lockstep.client.Subscription;
import dev.lockstep.client.TransactionalHandler.Transaction;
import dev.lockstep.step.Step;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.worker.bank.Debit;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.Message;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArraySet;
import org.postgresql.ds.PGSimpleDataSource;

/**
 * The client's transactional consumers in a {@link BankHistory}. Each keeps a book of the credits, which are in order, or of the fees,
 * which are a work queue, with one message in a transaction or several. Two more consumers mail the fees without a transaction, and share
 * their acks in steps or in batches. Another mails the credits, and acks them in runs.
 */
final class Bookkeepers implements AutoCloseable {
    private static final List<String> QUEUES = List.of("credits", "fees");
    private static final List<Integer> PER_TRANSACTION = List.of(1, 5);
    private static final List<String> MAILERS = List.of("steps", "batches", "defaults");
    private static final List<String> MAILERS_IN_ORDER = List.of("runs", "defaults");

    private final Set<String> mailed = ConcurrentHashMap.newKeySet();
    private final Map<String, Set<String>> mailedCredits = new ConcurrentHashMap<>();
    private final TestDatabase database;
    private final HikariDataSource pool = new HikariDataSource();
    private final List<Consuming> consumers = new ArrayList<>();
    private final Map<String, Integer> calls = new ConcurrentHashMap<>();

    Bookkeepers(LockstepClient client, TestDatabase database) {
        this.database = database;
        database.execute("create table if not exists bank_book (id bigserial, book text, account text, debit text)");
        PGSimpleDataSource source = database.dataSource();
        // so its connections are dropped too
        source.setApplicationName("lockstep-bookkeepers");
        pool.setDataSource(source);
        pool.setMinimumIdle(0);
        for (String queue : QUEUES) {
            for (int size : PER_TRANSACTION) {
                String book = queue + "-" + size;
                client.queues().open(queue, book, List.of(), 0);
                Subscription subscription = Subscription.to(queue, book).concurrency(2).leaseSeconds(3).messagesPerTransaction(size)
                    .backoff(Duration.ofMillis(5), Duration.ofMillis(5));
                consumers.add(client.consume(subscription, pool, (message, transaction) -> keep(book, message, transaction)));
            }
        }
        for (String group : MAILERS) {
            client.queues().open("fees", group, List.of(), 0);
            Subscription subscription = Subscription.to("fees", group).concurrency(6).leaseSeconds(3)
                .backoff(Duration.ofMillis(5), Duration.ofMillis(5));
            consumers.add(client.consume(group.equals("defaults") ? subscription : subscription.batchAcks(group.equals("batches")),
                (message, delivery) -> mail(group, message.as(Debit.class))));
        }
        for (String group : MAILERS_IN_ORDER) {
            client.queues().open("credits", group, List.of(), 0);
            Subscription subscription = Subscription.to("credits", group).concurrency(2).leaseSeconds(3)
                .backoff(Duration.ofMillis(5), Duration.ofMillis(5));
            consumers.add(client.consume(group.equals("defaults") ? subscription : subscription.messagesPerAck(5), (message, delivery) -> {
                Debit debit = message.as(Debit.class);
                mail("ordered " + group, debit);
                mailedCredits.computeIfAbsent(group + debit.account(), any -> new CopyOnWriteArraySet<>()).add(debit.id());
                return null;
            }));
        }
    }

    private Step mail(String group, Debit debit) {
        if (calls.merge(group + debit.id(), 1, Integer::sum) < debit.endings().size()) {
            throw new IllegalStateException("as ordered");
        }
        mailed.add(group + debit.id());
        return null;
    }

    private HandlerResult keep(String book, Message message, Transaction transaction) throws SQLException {
        Debit debit = message.as(Debit.class);
        try (PreparedStatement insert = transaction.connection()
            .prepareStatement("insert into bank_book (book, account, debit) values (?, ?, ?)")) {
            insert.setString(1, book);
            insert.setString(2, debit.account());
            insert.setString(3, debit.id());
            insert.execute();
        }
        int call = calls.merge(book + debit.id(), 1, Integer::sum);
        return switch (debit.endings().get(Math.min(call, debit.endings().size()) - 1)) {
            case "throw" -> throw new IllegalStateException("as ordered");
            case "retry" -> HandlerResult.retry(Duration.ofMillis(5));
            case "abandon" -> HandlerResult.abandon("not now");
            case "sqlError" -> goOnAfter(transaction, "select 1 / 0");
            case "rollbackOnly" -> goOnAfter(transaction, "commit");
            default -> HandlerResult.completed();
        };
    }

    private static HandlerResult goOnAfter(Transaction transaction, String sql) {
        try (Statement statement = transaction.connection().createStatement()) {
            statement.execute(sql);
        } catch (SQLException e) {
            // as a careless handler does
        }
        return HandlerResult.completed();
    }

    /** Each book must have these debits of the account once, and the credits in this order. Each fee must be mailed at least once. */
    void check(String account, List<String> debits) {
        String entries = "select debit from bank_book where account = ? and book = ? order by ";
        for (int size : PER_TRANSACTION) {
            ScriptedMessages.await().pollDelay(Duration.ZERO).untilAsserted(() -> {
                assertEquals(debits, database.texts(entries + "id", account, "credits-" + size), "credits-" + size);
                assertEquals(debits.stream().sorted().toList(), database.texts(entries + "debit collate \"C\"", account, "fees-" + size),
                    "fees-" + size);
            });
        }
        MAILERS_IN_ORDER.forEach(group -> ScriptedMessages.await().pollDelay(Duration.ZERO)
            .untilAsserted(() -> assertEquals(debits, List.copyOf(mailedCredits.getOrDefault(group + account, Set.of())), group)));
        MAILERS.forEach(group -> ScriptedMessages.await().pollDelay(Duration.ZERO).untilAsserted(
            () -> assertEquals(List.of(), debits.stream().filter(debit -> !mailed.contains(group + debit)).toList(), group)));
    }

    @Override
    public void close() {
        consumers.forEach(Consuming::close);
        pool.close();
    }
}
