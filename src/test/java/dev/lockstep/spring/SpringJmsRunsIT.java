package dev.lockstep.spring;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.client.Gateway;
import dev.lockstep.step.Ack;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.testing.TestQueue;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.messaging.handler.annotation.Header;

/** A transactional {@code @JmsListener} leases several messages of a partition at once, and commits each by itself. */
class SpringJmsRunsIT extends OnSharedServer {
    private static final int JOBS = 400;
    private static final String LEASE_END = """
        select coalesce(max(c.lease_end), -1) from lockstep.cursor c join lockstep.partition p on p.id = c.partition_id
        join lockstep.queue q on q.id = p.queue_id where q.name = ?""";

    /** Does something unusual for the first message behind which another is leased. */
    static class Ledger {
        final List<String> calls = new CopyOnWriteArrayList<>();
        volatile int unusual = -1;
        @Autowired
        private JdbcTemplate jdbc;
        @Value("${jobs}")
        private String queue;
        @Value("${event}")
        private String event;

        @JmsListener(destination = "${jobs}")
        public void book(String job, @Header("JMSXDeliveryCount") int delivery) throws Exception {
            int number = Integer.parseInt(job);
            calls.add(number + ":" + delivery);
            jdbc.update("insert into spring_row (name) values (?)", job);
            if (unusual < 0 && jdbc.queryForObject(LEASE_END, Long.class, queue) > number) {
                unusual = number;
                switch (event) {
                    case "throw" -> throw new IOException("no stamps");
                    case "rollback" -> jdbc.execute("rollback");
                    default -> new CountDownLatch(1).await(1, TimeUnit.SECONDS);
                }
            }
        }
    }

    /** Returns the listener when all jobs are committed, each once. */
    private static Ledger run(String event, Gateway gateway) {
        Row.createTable();
        TestQueue queue = new TestQueue("retryLimit", 1);
        List<String> jobs = IntStream.range(0, JOBS).mapToObj(String::valueOf).toList();
        queue.pushAll(jobs, "partition", "ada");
        try (ConfigurableApplicationContext context = new Application().withJms().with("jobs", queue.name()).with("event", event)
                .with("lockstep.url", "http://localhost:" + gateway.port()).start(Ledger.class)) {
            await().atMost(Duration.ofMinutes(2)).until(() -> queue.depth(Ack.QUEUE_MODE) == 0);
            assertEquals(jobs.stream().sorted().toList(), Row.names().stream().sorted().toList());
            assertEquals(-1, TestDatabase.ofTestServer().number(LEASE_END, queue.name()));
            Ledger ledger = context.getBean(Ledger.class);
            assertTrue(ledger.unusual >= 0, "no run was leased");
            return ledger;
        }
    }

    private static List<String> firstDeliveriesAnd(int repeated, String... again) {
        return IntStream.range(0, JOBS).boxed()
            .flatMap(i -> i == repeated ? Stream.concat(Stream.of(i + ":1"), Stream.of(again)) : Stream.of(i + ":1")).toList();
    }

    @SpringTest
    void sharesPopsAndAFailureCountsOnlyForItsOwnMessage() throws IOException {
        try (Gateway gateway = new Gateway()) {
            Ledger ledger = run("throw", gateway);

            assertEquals(firstDeliveriesAnd(ledger.unusual, ledger.unusual + ":2"), ledger.calls);
            assertTrue(gateway.calls("/pop/") < JOBS * 3 / 4, gateway.calls("/pop/") + " pops");
        }
    }

    @SpringTest
    void aLongTransactionCostsTheRestOfItsRunNoDelivery() throws IOException {
        try (Gateway gateway = new Gateway()) {
            assertEquals(firstDeliveriesAnd(-1), run("wait", gateway).calls);
        }
    }

    /** Spring commits an empty transaction then, and reports success. */
    @SpringTest
    void theNextAckDoesNotSettleAMessageThatWasRolledBackUnnoticed() throws IOException {
        try (Gateway gateway = new Gateway()) {
            Ledger ledger = run("rollback", gateway);

            List<String> numbers = ledger.calls.stream().map(call -> call.split(":", -1)[0] + ":1").toList();
            assertEquals(firstDeliveriesAnd(ledger.unusual, ledger.unusual + ":1"), numbers);
        }
    }
}
