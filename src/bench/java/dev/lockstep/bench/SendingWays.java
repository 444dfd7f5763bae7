package dev.lockstep.bench;

import dev.lockstep.bench.Way.Shape;
import dev.lockstep.client.LockstepClient;
import dev.lockstep.jms.LockstepConnectionFactory;
import dev.lockstep.spring.LockstepTemplate;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import jakarta.jms.JMSContext;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.transaction.support.TransactionTemplate;

/** Each thread sends one message for each commit. A turn lasts until all are in their partition, so it includes the intake. */
@NullMarked
final class SendingWays implements Way.Turns {
    private static final String STORED = """
        select coalesce(sum(p.next_offset), 0) from lockstep.queue q join lockstep.partition p on p.queue_id = q.id where q.name = ?""";

    /** For one thread. Returns how many messages it has sent. */
    private interface Sender {
        int send(String payload) throws Exception;
    }

    private interface Setup {
        Sender of(SendingWays way) throws Exception;
    }

    /** Spring Boot needs a bean to start with. */
    record Empty() {
    }

    private final Bench bench;
    private final String queue;
    private final LockstepClient client;
    private final List<Sender> senders = new ArrayList<>();
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private long sent;

    private SendingWays(Bench bench, String queue, Shape shape) {
        this.bench = bench;
        this.queue = queue;
        this.client = bench.client();
        client.configure(queue, Map.of("ordered", shape.isOrdered));
    }

    static List<Way> all() {
        return List.of(eachThread("http-push", SendingWays::http), shared("client-push", SendingWays::client),
            shared("spring-push", SendingWays::spring), shared("spring-push-in-transaction", SendingWays::springInTransaction),
            eachThread("jms-send", SendingWays::jms), eachThread("sql-push", SendingWays::sql),
            eachThread("server-push", SendingWays::inServer));
    }

    private static Way eachThread(String name, Setup setup) {
        return new Way(name, (bench, queue, shape) -> {
            SendingWays way = new SendingWays(bench, queue, shape);
            while (way.senders.size() < shape.threads) {
                way.senders.add(setup.of(way));
            }
            return way;
        });
    }

    private static Way shared(String name, Setup setup) {
        return eachThread(name, way -> way.senders.isEmpty() ? setup.of(way) : way.senders.get(0));
    }

    private Sender http() {
        HttpConnection http = closing(bench.http());
        return payload -> {
            String body = "{\"items\":[{\"queue\":\"" + queue + "\",\"payload\":\"" + payload + "\"}]}";
            http.post("/api/v1/push", body.getBytes(StandardCharsets.UTF_8)).expect(201);
            return 1;
        };
    }

    private Sender client() {
        return payload -> {
            client.apply(new Step().push(Push.to(queue, payload)));
            return 1;
        };
    }

    /** The template pushes only in a transaction, so this takes the starter's client. */
    private Sender spring() {
        ConfigurableApplicationContext application = closing(bench.spring().start(Empty.class));
        LockstepClient injected = application.getBean(LockstepClient.class);
        LockstepTemplate template = application.getBean(LockstepTemplate.class);
        return payload -> {
            injected.apply(new Step().push(Push.to(queue, template.json(payload))));
            return 1;
        };
    }

    private Sender springInTransaction() {
        ConfigurableApplicationContext application = closing(bench.spring().start(Empty.class));
        TransactionTemplate transactions = application.getBean(TransactionTemplate.class);
        LockstepTemplate template = application.getBean(LockstepTemplate.class);
        return payload -> {
            transactions.executeWithoutResult(status -> template.push(queue, payload));
            return 1;
        };
    }

    private Sender jms() {
        JMSContext jms = closing(new LockstepConnectionFactory(client).createContext());
        return payload -> {
            jms.createProducer().send(jms.createQueue(queue), payload);
            return 1;
        };
    }

    private Sender sql() throws Exception {
        Connection connection = closing(bench.database());
        PreparedStatement push = connection.prepareStatement("select lockstep.push(?, ?::json)");
        return payload -> {
            push.setString(1, queue);
            push.setString(2, '"' + payload + '"');
            push.executeQuery().close();
            return 1;
        };
    }

    private Sender inServer() {
        HttpConnection http = closing(bench.http());
        return payload -> Integer.parseInt(
            http.post("/ways/push?queue=" + queue, payload.getBytes(StandardCharsets.UTF_8)).expect(200).text());
    }

    private <T extends AutoCloseable> T closing(T resource) {
        opened.push(resource);
        return resource;
    }

    @Override
    public Totals take(String payload, Duration length) throws Exception {
        List<Worker> workers = senders.stream().<Worker>map(sender -> () -> sender.send(payload)).toList();
        try (CountWatch stored = new CountWatch(bench, STORED, queue)) {
            long start = System.nanoTime();
            long messages = Load.closedLoop(workers, length).items();
            sent += messages;
            return stored.await(sent, messages, start);
        }
    }

    @Override
    public void close() throws Exception {
        for (AutoCloseable resource : opened) {
            resource.close();
        }
    }
}
