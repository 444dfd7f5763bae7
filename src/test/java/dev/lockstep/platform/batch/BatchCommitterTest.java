package dev.lockstep.platform.batch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.internal.TransactionStarts;
import dev.lockstep.platform.database.DatabaseException;
import jakarta.transaction.Transaction;
import java.lang.reflect.Proxy;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class BatchCommitterTest {
    /** @param key null when it conflicts with no other call */
    private record Call(int number, Object kind, Object key, int weight) implements BatchedCall {
        static Call of(int number) {
            return new Call(number, 0, null, 0);
        }

        @Override
        public Collection<?> conflicts() {
            return key == null ? List.of() : List.of(key);
        }
    }

    private static final Function<List<Call>, List<Optional<Integer>>> DOUBLE = batch ->
        batch.stream().map(call -> Optional.of(2 * call.number())).toList();

    private final ExecutorService threads = Executors.newCachedThreadPool();

    @AfterEach
    void endThreads() {
        threads.shutdownNow();
    }

    @Test
    void singleCallIsCommittedAtOnce() {
        assertEquals(Optional.of(14), withOneLane(DOUBLE).commit(Call.of(7)));
    }

    /** It would roll back with the handler's own transactions, and fail the calls of others. */
    @Test
    void theTransactionOfABatchIsHiddenFromTheHandlerThatLeadsIt() {
        Transaction begun = (Transaction) Proxy.newProxyInstance(Transaction.class.getClassLoader(), new Class<?>[] {Transaction.class},
            (proxy, method, arguments) -> method.invoke(this, arguments));
        AtomicInteger seen = new AtomicInteger();
        BatchCommitter<Call, Integer> committer = withOneLane(batch -> {
            TransactionStarts.report(begun);
            return DOUBLE.apply(batch);
        });

        int seenLater = TransactionStarts.observe(any -> seen.incrementAndGet(), () -> {
            assertEquals(Optional.of(14), committer.commit(Call.of(7)));
            assertEquals(0, seen.get());
            TransactionStarts.report(begun);
            return seen.get();
        });

        assertEquals(1, seenLater);
    }

    @Test
    void callsThatArriveDuringABatchFormTheNextOne() throws Exception {
        List<List<Call>> batches = new CopyOnWriteArrayList<>();
        CountDownLatch gate = new CountDownLatch(1);
        BatchCommitter<Call, Integer> committer = withOneLane(batch -> {
            batches.add(batch);
            pass(gate);
            return DOUBLE.apply(batch);
        });
        List<CompletableFuture<Optional<Integer>>> results = new ArrayList<>();
        results.add(commit(committer, Call.of(0)));
        Awaitility.await().until(() -> batches.size() == 1);
        IntStream.range(1, 5).forEach(call -> results.add(commit(committer, Call.of(call))));
        Awaitility.await().until(() -> committer.waiting() == 4);

        gate.countDown();

        for (int call = 0; call < results.size(); call++) {
            assertEquals(Optional.of(2 * call), results.get(call).get(30, TimeUnit.SECONDS));
        }
        assertEquals(List.of(1, 4), batches.stream().map(List::size).toList());
    }

    /** Each would otherwise keep the lane waiting for the same row, in a batch of its own. */
    @Test
    void callsThatWantWhatABatchFoundLockedGoAlone() throws Exception {
        AtomicInteger lockedBatches = new AtomicInteger();
        CountDownLatch gate = new CountDownLatch(1);
        BatchCommitter<Call, Integer> committer = withOneLane(batch -> {
            if (batch.stream().anyMatch(call -> "held".equals(call.key()))) {
                lockedBatches.incrementAndGet();
                pass(gate);
                throw failure("55P03");
            }
            return DOUBLE.apply(batch);
        });
        List<CompletableFuture<Optional<Integer>>> held =
            IntStream.range(0, 5).mapToObj(call -> commit(committer, new Call(call, 0, "held", 0))).toList();
        Awaitility.await().until(() -> lockedBatches.get() == 1);
        CompletableFuture<Optional<Integer>> other = commit(committer, new Call(7, 0, "free", 0));
        Awaitility.await().until(() -> committer.waiting() == 5);
        gate.countDown();

        assertEquals(Optional.of(14), other.get(30, TimeUnit.SECONDS));
        held.forEach(call -> assertEquals(Optional.empty(), call.join()));
        assertEquals(1, lockedBatches.get());
    }

    @Test
    void aCallDoesNotWaitForABatchOfAnotherKind() throws Exception {
        CountDownLatch gate = new CountDownLatch(1);
        BatchCommitter<Call, Integer> committer = withOneLane(batch -> {
            if (batch.get(0).kind().equals(0)) {
                pass(gate);
            }
            return DOUBLE.apply(batch);
        });
        CompletableFuture<Optional<Integer>> held = commit(committer, Call.of(0));
        Awaitility.await().until(() -> committer.waiting() == 0 && committer.isRunning());

        for (int kind : new int[] {-1, 1, Integer.MAX_VALUE}) {
            assertEquals(Optional.of(14), committer.commit(new Call(7, kind, null, 0)));
        }
        assertFalse(held.isDone());

        gate.countDown();
        assertEquals(Optional.of(0), held.get(30, TimeUnit.SECONDS));
        assertEquals(Optional.of(14), committer.commit(new Call(7, Integer.MIN_VALUE, null, 0)));
    }

    @Test
    void yieldsUnderLoadWhileMoreCallsArrive() {
        List<List<Integer>> batches = new CopyOnWriteArrayList<>();
        AtomicReference<BatchCommitter<Call, Integer>> committer = new AtomicReference<>();
        AtomicInteger yields = new AtomicInteger();
        Runnable yieldThread = () -> {
            if (yields.incrementAndGet() == 1) {
                commit(committer.get(), Call.of(3));
                Awaitility.await().until(() -> committer.get().waiting() == 3);
            }
        };
        CountDownLatch gate = new CountDownLatch(1);
        committer.set(new BatchCommitter<>(batch -> {
            batches.add(batch.stream().map(Call::number).toList());
            pass(gate);
            return DOUBLE.apply(batch);
        }, new Lanes(), Integer.MAX_VALUE, yieldThread));
        for (int call = 0; call < 3; call++) {
            int waiting = call;
            commit(committer.get(), Call.of(call));
            Awaitility.await().until(() -> batches.size() == 1 && committer.get().waiting() == waiting);
        }
        assertEquals(0, yields.get(), "a single call does not yield");

        gate.countDown();

        Awaitility.await().until(() -> !committer.get().isRunning());
        assertEquals(List.of(List.of(0), List.of(1, 2, 3)), batches);
        assertEquals(2, yields.get(), "it stops when no call was added");
    }

    @Test
    void callsOfOneKindWithoutConflictsShareABatch() {
        assertTrue(Batches.canShare(new Call(1, 0, "a", 0), new Call(2, 0, "b", 0), Call.of(3)));
        assertFalse(Batches.canShare(new Call(1, 0, "a", 0), new Call(2, 0, "a", 0)));
        assertFalse(Batches.canShare(new Call(1, 0, "a", 0), new Call(2, 1, "b", 0)));
    }

    @Test
    void aCallThatIsLeftOutReservesNothing() {
        List<Call> pending = List.of(new Call(1, 0, "a", 5), new Call(2, 1, "b", 5), new Call(3, 0, "b", 5));

        assertEquals(List.of(pending.get(0), pending.get(2)), Batches.first(new Lanes(), 10, pending));
    }

    @Test
    void limitsTheWeightOfABatchButAlwaysTakesTheFirstCall() {
        assertTrue(Batches.canShare(10, new Call(1, 0, null, 4), new Call(2, 0, null, 6)));
        assertFalse(Batches.canShare(10, new Call(1, 0, null, 4), new Call(2, 0, null, 7)));
        assertTrue(Batches.canShare(10, new Call(1, 0, null, 11)));
    }

    @Test
    void aBatchHasAtMostTheLimitOfCalls() {
        assertTrue(Batches.canShare(calls(BatchCommitter.MAX_CALLS)));
        assertFalse(Batches.canShare(calls(BatchCommitter.MAX_CALLS + 1)));
    }

    @Test
    void aCallWithoutResultIsLeftToItsCaller() {
        assertTrue(withOneLane(batch -> List.of(Optional.empty())).commit(Call.of(7)).isEmpty());
    }

    @Test
    void afterAFailureThatOneCallMayHaveCausedEachIsLeftToItsCaller() {
        for (String state : List.of("40P01", "55P03", "22001")) {
            assertTrue(withOneLane(batch -> {
                throw failure(state);
            }).commit(Call.of(7)).isEmpty(), state);
        }
    }

    @Test
    void aDeadlineOrLackOfMemoryFailsOnlyABatchOfOne() throws Exception {
        for (RuntimeException failure : List.of(failure("57014"), new IllegalStateException(new OutOfMemoryError()))) {
            assertThrows(RuntimeException.class, () -> withOneLane(batch -> {
                throw failure;
            }).commit(Call.of(7)));

            CountDownLatch gate = new CountDownLatch(1);
            BatchCommitter<Call, Integer> committer = withOneLane(batch -> {
                pass(gate);
                if (batch.size() > 1) {
                    throw failure;
                }
                return DOUBLE.apply(batch);
            });
            CompletableFuture<Optional<Integer>> first = commit(committer, Call.of(0));
            Awaitility.await().until(() -> committer.waiting() == 0 && committer.isRunning());
            List<CompletableFuture<Optional<Integer>>> others = IntStream.of(1, 2).mapToObj(call -> commit(committer, Call.of(call))).toList();
            Awaitility.await().until(() -> committer.waiting() == 2);
            gate.countDown();

            assertEquals(Optional.of(0), first.get(30, TimeUnit.SECONDS));
            for (CompletableFuture<Optional<Integer>> other : others) {
                assertTrue(other.get(30, TimeUnit.SECONDS).isEmpty());
            }
        }
    }

    @Test
    void aFailureThatNoCallCausedIsThrownToAll() {
        RuntimeException gone = failure("08006");

        assertSame(gone, assertThrows(DatabaseException.class, () -> withOneLane(batch -> {
            throw gone;
        }).commit(Call.of(7))));
    }

    @Test
    void anInterruptedCallerRunsItsBatchAndIsInterruptedAfterwards() {
        Thread.currentThread().interrupt();
        Optional<Integer> result = withOneLane(batch -> {
            assertFalse(Thread.currentThread().isInterrupted());
            return DOUBLE.apply(batch);
        }).commit(Call.of(7));

        assertTrue(Thread.interrupted());
        assertEquals(Optional.of(14), result);
    }

    @Test
    void noCallerWaitsForeverAfterAnErrorOrAMissingResult() {
        assertThrows(OutOfMemoryError.class, () -> withOneLane(batch -> {
            throw new OutOfMemoryError();
        }).commit(Call.of(7)));
        assertThrows(IllegalStateException.class, () -> withOneLane(batch -> List.of()).commit(Call.of(7)));
    }

    @Test
    void aCallThatFailsWhileTheBatchIsSelectedBlocksNoOther() {
        BatchCommitter<BatchedCall, Integer> committer = new BatchCommitter<>(batch -> List.of(Optional.of(1)), new Lanes());
        BatchedCall broken = new BatchedCall() {
            @Override
            public Object kind() {
                return 0;
            }

            @Override
            public Collection<?> conflicts() {
                throw new IllegalStateException("broken");
            }
        };

        assertThrows(IllegalStateException.class, () -> committer.commit(broken));

        assertEquals(0, committer.waiting());
        assertEquals(Optional.of(1), committer.commit(Call.of(8)));
    }

    @Test
    void refusesACallerThatHasATransaction() {
        AtomicBoolean hasTransaction = new AtomicBoolean(true);
        AtomicInteger commits = new AtomicInteger();
        BatchCommitter<Call, Integer> committer = new BatchCommitter<>(any -> List.of(Optional.of(commits.incrementAndGet())), new Lanes() {
            @Override
            boolean isInTransaction() {
                return hasTransaction.get();
            }
        });

        assertThrows(IllegalStateException.class, () -> committer.commit(Call.of(7)));

        hasTransaction.set(false);
        assertEquals(Optional.of(1), committer.commit(Call.of(8)));
    }

    private CompletableFuture<Optional<Integer>> commit(BatchCommitter<Call, Integer> committer, Call call) {
        return CompletableFuture.supplyAsync(() -> committer.commit(call), threads);
    }

    private static BatchCommitter<Call, Integer> withOneLane(Function<List<Call>, List<Optional<Integer>>> commit) {
        return new BatchCommitter<>(commit, new Lanes());
    }

    private static Call[] calls(int count) {
        return IntStream.range(0, count).mapToObj(Call::of).toArray(Call[]::new);
    }

    private static void pass(CountDownLatch gate) {
        try {
            assertTrue(gate.await(30, TimeUnit.SECONDS));
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static DatabaseException failure(String state) {
        return new DatabaseException(new SQLException("failed", state));
    }
}
