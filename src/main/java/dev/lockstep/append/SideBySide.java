package dev.lockstep.append;

import dev.lockstep.platform.batch.Lanes;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ThreadFactory;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.NullMarked;

/** Divides a backlog of batches among lanes, by partition. The messages of a partition stay in one lane, in their order. */
@NullMarked
public final class SideBySide<T> {
    /** Fewer are not worth a thread and a transaction. */
    static final int MIN_MESSAGES_OF_A_LANE = 50;

    private final Lanes lanes;
    private final ThreadFactory threads;
    private final Function<T, Object> partition;
    private final ToIntFunction<T> messages;

    /** @param messages how many an element of a batch stands for */
    public SideBySide(Lanes lanes, ThreadFactory threads, Function<T, Object> partition, ToIntFunction<T> messages) {
        this.lanes = lanes;
        this.threads = threads;
        this.partition = partition;
        this.messages = messages;
    }

    /** Enough batches to outweigh the cost of starting the parallel lanes. */
    int maxBatchesPerSlice() {
        return 4 * lanes.most();
    }

    /** Gives each lane its parts of the batches, and returns whether any work returned true. Waits for all, also if one fails. */
    boolean run(List<List<T>> batches, Predicate<List<List<T>>> work) {
        int wanted = Math.min(lanes.most(), batches.stream().flatMap(List::stream).mapToInt(messages).sum() / MIN_MESSAGES_OF_A_LANE);
        int width = 1;
        while (width < wanted && lanes.borrow()) {
            width++;
        }
        if (width == 1) {
            return work.test(batches);
        }
        List<CompletableFuture<Boolean>> results = new ArrayList<>();
        try {
            for (int lane = 0; lane < width; lane++) {
                List<List<T>> own = parts(batches, lane, width);
                results.add(CompletableFuture.supplyAsync(() -> work.test(own), lane == width - 1 ? Runnable::run : this::start));
            }
            CompletableFuture.allOf(results.toArray(CompletableFuture<?>[]::new)).join();
            return results.stream().anyMatch(CompletableFuture::join);
        } catch (CompletionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof RuntimeException failure ? failure : e;
        } finally {
            for (int lane = 1; lane < width; lane++) {
                lanes.giveBack();
            }
        }
    }

    private List<List<T>> parts(List<List<T>> batches, int lane, int width) {
        return batches.stream()
            .map(batch -> batch.stream().filter(one -> Math.floorMod(partition.apply(one).hashCode(), width) == lane).toList())
            .filter(part -> !part.isEmpty()).toList();
    }

    /** A server that stops, or has no memory left, gives no thread. */
    private void start(Runnable lane) {
        try {
            threads.newThread(lane).start();
        } catch (RuntimeException | OutOfMemoryError e) {
            lane.run();
        }
    }
}
