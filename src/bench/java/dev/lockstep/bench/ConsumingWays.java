package dev.lockstep.bench;

import dev.lockstep.client.Subscription;
import dev.lockstep.jms.LockstepConnectionFactory;
import dev.lockstep.spring.Application;
import dev.lockstep.spring.LockstepListener;
import dev.lockstep.worker.spi.Mode;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.jspecify.annotations.NullMarked;
import org.springframework.jms.annotation.JmsListener;

/** Consumers that set nothing but their number of threads, and whose jobs do nothing. */
@NullMarked
final class ConsumingWays {
    static final String BEAN = "bean";
    static final String TRANSACTIONAL_BEAN = "bean-transactional";
    /** They run as long as the server. */
    static final Backlogs.Consumers DEPLOYED = (bench, queue, threads) -> () -> { };
    private static final String GROUP = "ways";

    record Regular() {
        @LockstepListener(queue = "${jobs}", concurrency = "${threads}", mode = Mode.REGULAR)
        void run(String payload) {
        }
    }

    record Transactional() {
        @LockstepListener(queue = "${jobs}", concurrency = "${threads}")
        void run(String payload) {
        }
    }

    record Jms() {
        @JmsListener(destination = "${jobs}", concurrency = "${threads}-${threads}")
        void run(String payload) {
        }
    }

    private ConsumingWays() {
    }

    static List<Way> plain() {
        return List.of(way("http-pop", ConsumingWays::http), way("client", ConsumingWays::client),
            way("listener", (bench, queue, threads) -> spring(bench, queue, threads).start(Regular.class)),
            way("jms-consumer", ConsumingWays::jms), way("handler", DEPLOYED), way(BEAN, DEPLOYED));
    }

    static List<Way> transactional() {
        return List.of(way("listener-transactional", (bench, queue, threads) -> spring(bench, queue, threads).start(Transactional.class)),
            way("jms-listener", (bench, queue, threads) -> spring(bench, queue, threads).withJms().start(Jms.class)),
            way("handler-transactional", DEPLOYED), way(TRANSACTIONAL_BEAN, DEPLOYED));
    }

    private static Way way(String name, Backlogs.Consumers consumers) {
        return new Way(name, (bench, queue, shape) -> new Backlogs(bench, queue, shape, consumers));
    }

    private static Application spring(Bench bench, String queue, int threads) {
        return bench.spring().with("jobs", queue).with("threads", threads);
    }

    private static AutoCloseable client(Bench bench, String queue, int threads) {
        return bench.client().consume(Subscription.to(queue, GROUP).concurrency(threads), (message, delivery) -> {
            message.as(String.class);
            return null;
        });
    }

    private static AutoCloseable jms(Bench bench, String queue, int threads) throws JMSException {
        Connection connection = new LockstepConnectionFactory(bench.client()).createConnection();
        for (int i = 0; i < threads; i++) {
            Session session = connection.createSession();
            session.createConsumer(session.createQueue(queue)).setMessageListener(message -> { });
        }
        connection.start();
        return connection;
    }

    /** Each pop has the default batch, which one call acks. */
    private static AutoCloseable http(Bench bench, String queue, int threads) {
        ExecutorService pool = Executors.newFixedThreadPool(threads);
        Callable<Boolean> loop = () -> {
            try (HttpConnection http = bench.http()) {
                while (!pool.isShutdown()) {
                    popAndAck(http, queue);
                }
            }
            return true;
        };
        List<Future<Boolean>> loops = Collections.nCopies(threads, loop).stream().map(pool::submit).toList();
        return () -> {
            pool.shutdown();
            for (Future<Boolean> one : loops) {
                one.get();
            }
        };
    }

    private static void popAndAck(HttpConnection http, String queue) throws IOException {
        Response pop = http.get("/api/v1/pop/queue/" + queue + "?subscriptionMode=all&wait=true&timeout=1000&consumerGroup=" + GROUP);
        if (pop.status() != 204) {
            http.post("/api/v1/ack/batch", Bodies.acks(PoppedMessages.of(pop.expect(200).body()), GROUP)).expect(200)
                .without("\"success\":false");
        }
    }
}
