package dev.lockstep.platform.batch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.platform.contention.BatchTurn;
import dev.lockstep.testing.Race;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LanesTest {
    /** Each letter of its name is a lock. */
    private record Call(String name) implements BatchedCall {
        @Override
        public Object kind() {
            return name.equals("!") ? name.substring(2) : 0;
        }

        @Override
        public Collection<?> conflicts() {
            return List.of();
        }

        @Override
        public Collection<?> locks() {
            return name.chars().boxed().toList();
        }
    }

    private final Lanes lanes = new Lanes(3, 2, 32);
    private final CallQueue<Call, Object> queue = new CallQueue<>(lanes, Integer.MAX_VALUE);

    @Test
    void theNumberFollowsTheProcessorsUnlessItIsSet() {
        assertEquals(List.of(1, 1, 1, 2, 8), Stream.of(1, 2, 3, 4, 16).map(processors -> new Lanes(0, processors, 32).most()).toList());
        assertEquals(1, new Lanes(1, 16, 32).most());
        assertEquals(5, new Lanes(5, 2, 32).most());
    }

    @Test
    void furtherLanesTakeAThirdOfThePool() {
        assertEquals(List.of(1, 2, 11), Stream.of(2, 3, 32).map(connections -> new Lanes(64, 2, connections).most()).toList());
    }

    @Test
    void aCallWaitsWhenAllLanesAreBusy() {
        Stream.of("a", "b", "c").forEach(name -> queue.begin(add(name)));

        assertFalse(Batches.leads(add("d")));
    }

    @Test
    void theFirstLaneNeedsNothingOfTheStock() {
        while (lanes.borrow()) {
            assertTrue(lanes.free() >= 0);
        }
        PendingCall<Call, Object> first = add("a");
        add("b");

        assertTrue(Batches.leads(first));
        assertEquals(List.of("a", "b"), names(queue.begin(first)), "no other lane could take a share");
        assertFalse(Batches.leads(add("c")));
    }

    @Test
    void aBatchTakesItsShareAndTheCallsThatNeedItsLocks() {
        List<PendingCall<Call, Object>> calls = Stream.of("a", "b", "c", "d", "a", "ac").map(this::add).toList();

        assertEquals(List.of("a", "b", "a"), names(queue.begin(calls.get(0))));
        assertEquals(List.of("c", "d"), names(queue.begin(calls.get(2))));
        assertFalse(Batches.leads(calls.get(5)));
    }

    @Test
    void noCallPassesOneThatWaitsForTheSameLock() {
        List<PendingCall<Call, Object>> running = queue.begin(add("a"));
        PendingCall<Call, Object> both = add("ab");
        PendingCall<Call, Object> later = add("b");
        PendingCall<Call, Object> free = add("c");
        add("b");

        assertFalse(Batches.leads(later));
        assertEquals(List.of("c"), names(queue.begin(free)));
        queue.end(running);

        assertTrue(Batches.leads(both));
        assertEquals(List.of("ab", "b", "b"), names(queue.begin(both)));
    }

    @Test
    void aBatchThatCannotBeSelectedGivesItsLaneBack() {
        queue.begin(add("a"));
        int free = lanes.free();
        PendingCall<Call, Object> broken = add("!");
        PendingCall<Call, Object> next = add("b");
        add("c");
        add("d");

        assertThrows(IndexOutOfBoundsException.class, () -> queue.begin(broken));

        assertTrue(Batches.leads(next));
        assertEquals(free - 1, lanes.free());
    }

    @Test
    void competingCallsAreEachCommittedOnceAndNoBatchesMeet() {
        Set<Object> locked = ConcurrentHashMap.newKeySet();
        AtomicInteger running = new AtomicInteger();
        AtomicInteger committed = new AtomicInteger();
        int stock = lanes.free();
        BatchCommitter<Call, String> committer = new BatchCommitter<>(batch -> {
            Set<Object> locks = batch.stream().flatMap(call -> call.locks().stream()).collect(Collectors.toSet());
            assertTrue(running.incrementAndGet() <= lanes.most());
            locks.forEach(lock -> assertTrue(locked.add(lock)));
            Thread.yield();
            committed.addAndGet(batch.size());
            locked.removeAll(locks);
            running.decrementAndGet();
            return batch.stream().map(call -> Optional.of(call.name())).toList();
        }, lanes);

        Race.of(12, caller -> {
            Random dice = new Random(caller);
            for (int i = 0; i < 100; i++) {
                String name = dice.ints(1 + dice.nextInt(2), 'a', 'm').mapToObj(Character::toString).collect(Collectors.joining());
                assertEquals(Optional.of(name), committer.commit(new Call(name)));
            }
            return caller;
        });

        assertEquals(1200, committed.get());
        assertEquals(stock, lanes.free());
        assertFalse(committer.isRunning());
    }

    private PendingCall<Call, Object> add(String name) {
        Call call = new Call(name);
        PendingCall<Call, Object> pending = new PendingCall<>(call, call.locks(), BatchTurn.ANY);
        queue.add(pending);
        return pending;
    }

    private static List<String> names(List<PendingCall<Call, Object>> batch) {
        return batch.stream().map(pending -> pending.call().name()).toList();
    }
}
