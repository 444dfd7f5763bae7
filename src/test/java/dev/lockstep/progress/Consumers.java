package dev.lockstep.progress;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.client.LockstepClient;
import dev.lockstep.client.RemoteLockstep;
import dev.lockstep.client.Subscription;
import dev.lockstep.client.Transactor;
import dev.lockstep.progress.app.Outcome;
import dev.lockstep.step.Ack;
import dev.lockstep.step.Step;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.ServerProcess;
import dev.lockstep.worker.spi.Mode;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The running consumers of one seed. */
final class Consumers implements AutoCloseable {
    private final ProgressNodes nodes;
    private final List<Runnable> stops = new ArrayList<>();

    Consumers(ProgressNodes nodes) {
        this.nodes = nodes;
    }

    void start(Group group) {
        group.nodes().forEach(node -> start(group, nodes.all.get(node)));
    }

    private void start(Group group, ServerProcess node) {
        switch (group.kind()) {
            case HTTP, HTTP_BATCHES, HTTP_STEPS, HTTP_SQL_ACKS, HTTP_AUTO_ACK -> {
                for (int slot = 0; slot < group.slots(); slot++) {
                    stops.add(new HttpConsumer(group, new Broker(node.http()), nodes.pool).start());
                }
            }
            case CLIENT, CLIENT_BATCH_ACKS, CLIENT_TRANSACTIONAL -> stops.add(startClient(group, node)::close);
            case REGULAR_HANDLER -> startHandler(group, node, Mode.REGULAR);
            case TRANSACTIONAL_HANDLER -> startHandler(group, node, Mode.TRANSACTIONAL);
            case BEAN -> { }
        }
    }

    private void startHandler(Group group, ServerProcess node, Mode mode) {
        String path = "%s?queue=%s&mode=%s&slots=%d&consumerGroup=%s".formatted(ProgressNodes.HANDLERS, group.queue(), mode, group.slots(),
            group.name());
        Http.Response started = node.http().put(path, group.where());
        assertEquals(200, started.status(), started::text);
        stops.add(() -> assertEquals(200, node.http().delete(path).status()));
    }

    private RemoteLockstep.Consuming startClient(Group group, ServerProcess node) {
        LockstepClient client = new LockstepClient(URI.create("http://localhost:" + node.httpPort()));
        Subscription subscription = Subscription.to(group.queue(), group.name()).where(group.where()).concurrency(group.slots())
            .backoff(Outcome.DELAY, Outcome.DELAY);
        if (group.kind() == Group.Kind.CLIENT_BATCH_ACKS) {
            subscription = subscription.batchAcks(true).messagesPerAck(10);
        }
        if (group.kind() == Group.Kind.CLIENT_TRANSACTIONAL) {
            return client.consume(subscription, Transactor.of(nodes.pool),
                (message, transaction) -> group.ledger().run(message.transactionId()).ofHandler());
        }
        return client.consume(subscription, (message, delivery) -> step(group.ledger().run(message.transactionId()), delivery.ack()));
    }

    private static Step step(Outcome outcome, Ack ack) {
        return switch (outcome) {
            case COMPLETE -> new Step();
            case DEAD_LETTER -> new Step().ack(ack.deadLetter("as drawn"));
            case FAIL, CRASH -> throw new IllegalStateException("as drawn");
            case FAIL_AT_ONCE -> new Step().ack(ack.failed("as drawn").delay(Duration.ZERO));
            case SNOOZE -> new Step().ack(ack.retry().delay(Outcome.DELAY));
            case RETURN, RELEASE -> new Step().ack(ack.retry());
        };
    }

    @Override
    public void close() {
        assertAll(stops.stream().map(stop -> stop::run));
    }
}
