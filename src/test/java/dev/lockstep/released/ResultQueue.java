package dev.lockstep.released;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.testing.TestDatabase;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;

/** The queue to which a program of a {@link Release} forwards the numbers 1, 2, 3 and so on. */
record ResultQueue(TestDatabase database, String name) {
    static final Duration PATIENCE = Duration.ofMinutes(3);

    static ResultQueue of(TestDatabase database, String program) {
        return new ResultQueue(database, program + "-" + UUID.randomUUID());
    }

    /** Gives a number to the handler of {@link Release#war}. */
    Step throughHandler(int number) {
        return new Step().push(Push.to("released-handler", number).header("result", name));
    }

    boolean has(int number) {
        return numbers().contains(number);
    }

    void awaitNumber(int number) {
        await(number + " in " + name).atMost(PATIENCE).pollInterval(Duration.ofMillis(500)).until(() -> has(number));
    }

    void assertEachOnceAndInOrder(int last) {
        assertEquals(IntStream.rangeClosed(1, last).boxed().toList(), numbers(), name);
    }

    private List<Integer> numbers() {
        return database.texts("""
            select btrim(m.payload, '"') from lockstep.message m
            join lockstep.partition p on p.id = m.partition_id join lockstep.queue q on q.id = p.queue_id
            where q.name = ? order by m.message_offset""", name).stream().map(Integer::valueOf).toList();
    }
}
