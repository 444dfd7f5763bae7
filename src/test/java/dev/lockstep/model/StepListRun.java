package dev.lockstep.model;

import static dev.lockstep.model.Judge.require;

import dev.lockstep.client.RemoteLockstep.Consuming;
import dev.lockstep.client.StepHandler.Delivery;
import dev.lockstep.model.Ack.Status;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.worker.spi.Message;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Runs the client's consumer of lists that return a step. A call is judged before it returns, so the ledger tells what it did. */
final class StepListRun extends TransactionRun {
    private final BlockingQueue<Ended> calls = new LinkedBlockingQueue<>();
    private final Semaphore mayReturn = new Semaphore(0);

    StepListRun(History history, String group) {
        super(history, group, List.of(Action.PUSH));
    }

    @Override
    void consume(int transactions) {
        ClientRun.CLIENT.configure(history.queue.ledger, Map.of());
        try (Consuming consumer = ClientRun.CLIENT.consumeLists(subscription().messagesPerTransaction(3), this::handle)) {
            try {
                for (int count = 1; judge(calls.poll(30, TimeUnit.SECONDS)) && count < transactions; count++) {
                    mayReturn.release();
                }
            } finally {
                consumer.requestStop();
                mayReturn.release(Integer.MAX_VALUE / 2);
            }
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
        require(calls.isEmpty(), "the handler is called after its stop: %s", calls);
    }

    /** A list that fails has the pushes of its other messages too, and must store none. */
    private Step handle(List<Message> messages, Delivery delivery) throws InterruptedException {
        Step step = new Step();
        List<Got> called = new ArrayList<>();
        Ack result = Ack.COMPLETED;
        for (Message message : messages) {
            Got got = new Got(message.partition(), message.offset(), message.transactionId(),
                (Integer) message.as(Map.class).get("number"), delivery.attempt());
            called.add(got);
            Ack own = resultOf(got);
            if (own.status() == Status.COMPLETED) {
                step.push(Push.to(history.queue.ledger, group + "/" + got.partition() + "/" + got.offset()));
            } else {
                result = own;
            }
        }
        calls.add(new Ended(called, result, result == Ack.COMPLETED));
        mayReturn.acquire();
        return switch (result.status()) {
            case COMPLETED -> step;
            case FAILED -> step.ack(delivery.ack().failed(result.error()).delay(Duration.ofMinutes(result.delay())));
            case RETRY -> step.ack(result.delay() == null ? delivery.ack().retry().delay(Duration.ZERO)
                : delivery.ack().retry().delay(Duration.ofMinutes(result.delay())));
            case DLQ -> step.ack(delivery.ack().deadLetter(result.error()));
        };
    }
}
