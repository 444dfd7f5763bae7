package dev.lockstep.bench;

import dev.lockstep.client.LockstepClient;
import dev.lockstep.client.ReceivedMessage;
import dev.lockstep.client.Subscription;
import dev.lockstep.step.Expiry;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.step.Timer;
import dev.lockstep.worker.spi.Message;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** Steps of the Java client with its defaults, on new queues. A follow-up has no id of ours, so no deduplication hides a repeated step. */
@NullMarked
final class ClientSteps implements Steps {
    private static final int PER_CALL = 500;
    private static final int ROWS_PER_FETCH = 10_000;
    private static final Duration POP_WAIT = Duration.ofMillis(200);
    /** No timer fires during the benchmark. */
    private static final Duration TIMER_DELAY = Duration.ofDays(1);
    /** The client of a baseline may have no lists that return a step. Its workers then pop and apply by hand. */
    private static final boolean HAS_LISTS = Arrays.stream(LockstepClient.class.getMethods())
        .anyMatch(method -> method.getName().equals("consumeLists") && method.getParameterCount() == 2);

    private final Bench bench;
    private final StepLoad load;
    private final LockstepClient client;
    private final String queue = "steps-" + UUID.randomUUID().toString().substring(0, 8);
    private final String followUps = queue + "-next";
    private final Subscription subscription = Subscription.to(queue, "steps").concurrency(StepLoad.WORKERS);

    ClientSteps(Bench bench, StepLoad load) {
        this.bench = bench;
        this.load = load;
        this.client = bench.client();
        client.configure(queue, Map.of("ordered", true));
        client.configure(followUps, Map.of("ordered", true));
    }

    /** A call has few partitions, which makes a large backlog quick to add. */
    @Override
    public void push(int first, int count) {
        IntStream.range(first, first + count).boxed().sorted(Comparator.comparingInt(load::partitionOf))
            .gather(Gatherers.windowFixed(PER_CALL)).forEach(numbers -> {
                Step step = new Step();
                numbers.forEach(number -> step.push(Push.to(queue, StepLoad.payload(number)).partition("p" + load.partitionOf(number))));
                client.apply(step);
            });
    }

    @Override
    public AutoCloseable start(IntConsumer onStep) {
        if (load.perStep() == 1) {
            return client.consume(subscription, (message, _) -> stepOf(List.of(message), onStep));
        }
        if (HAS_LISTS) {
            return client.consumeLists(subscription.messagesPerTransaction(load.perStep()), (messages, _) -> stepOf(messages, onStep));
        }
        return new Loops(Collections.nCopies(StepLoad.WORKERS, () -> {
            List<ReceivedMessage> popped = client.pop(subscription, load.perStep(), POP_WAIT);
            if (!popped.isEmpty()) {
                client.apply(stepWithAcks(popped, onStep));
            }
        }));
    }

    @Override
    public Runnable take(int number) {
        List<ReceivedMessage> popped = List.of(client.pop(subscription, 1, Duration.ofMinutes(1)).getFirst());
        return () -> client.apply(stepWithAcks(popped, _ -> { }));
    }

    private Step stepWithAcks(List<ReceivedMessage> popped, IntConsumer onStep) {
        Step step = stepOf(popped.stream().map(ReceivedMessage::message).toList(), onStep);
        popped.forEach(received -> step.ack(received.ack()));
        return step;
    }

    private Step stepOf(List<Message> messages, IntConsumer onStep) {
        onStep.accept(messages.size());
        Step step = new Step();
        for (Message message : messages) {
            String payload = message.as(String.class);
            step.push(Push.to(followUps, payload).partition(message.partition()));
            if (load.hasKeys()) {
                String number = Integer.toString(StepLoad.numberIn(payload));
                step.put(queue + "-state", message.partition(), number, Expiry.NEVER).once(queue + "-done", number, Expiry.NEVER)
                    .timer(Timer.schedule(queue + "-later", message.partition(), TIMER_DELAY, number, number));
            }
        }
        return step;
    }

    @Override
    public void readFollowUps(Consumer<String> reader) throws SQLException {
        try (Connection connection = bench.database(); PreparedStatement query = connection.prepareStatement("""
                select btrim(m.payload, '"')
                from lockstep.queue q join lockstep.partition p on p.queue_id = q.id join lockstep.message m on m.partition_id = p.id
                where q.name = ?""")) {
            // the driver fetches in parts only within a transaction
            connection.setAutoCommit(false);
            query.setFetchSize(ROWS_PER_FETCH);
            query.setString(1, followUps);
            try (ResultSet rows = query.executeQuery()) {
                while (rows.next()) {
                    reader.accept(rows.getString(1));
                }
            }
        }
    }

    @Override
    public long left() {
        return bench.postgres().number("""
            select sum(p.next_offset - coalesce(c.total_consumed, 0))
            from lockstep.queue q join lockstep.partition p on p.queue_id = q.id left join lockstep.cursor c on c.partition_id = p.id
            where q.name = ?""", queue);
    }
}
