package dev.lockstep.consumer;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.lockstep.consumer.job.JobRow;
import dev.lockstep.testing.Tier;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.function.ThrowingConsumer;

/** Runs a case on many variants side by side, and reports each variant on which it fails. */
public final class Variants {
    /** With more at once, consumers on a small machine are too slow to prefetch. */
    private static final int AT_ONCE = 6;

    private record Choice(Driver driver, Variant variant) {
        @Override
        public String toString() {
            return driver.getClass().getSimpleName() + variant.traits();
        }
    }

    private final List<Choice> all;
    private final List<Choice> choices;
    private final boolean withTimeouts;

    private Variants(Stream<Choice> all, boolean withTimeouts) {
        this.all = all.toList();
        this.choices = this.all.stream().filter(choice -> withTimeouts || !choice.variant().has(Trait.TIMEOUT)).toList();
        this.withTimeouts = withTimeouts;
    }

    /** The variants of these drivers. {@code -Dconsumers=Spring.*JPA} chooses among them by their names. */
    public static Variants of(Driver... drivers) {
        Stream.of(drivers).forEach(driver -> driver.database().execute(JobRow.TABLE));
        Pattern chosen = Pattern.compile(System.getProperty("consumers", ""));
        return new Variants(Stream.of(drivers).flatMap(driver -> driver.variants().stream().map(variant -> new Choice(driver, variant)))
            .filter(choice -> Tier.repeats() || !choice.driver().isRepetition(choice.variant()))
            .filter(choice -> chosen.matcher(choice.toString()).find()), false);
    }

    /** Those that have all of these traits. */
    Variants with(Trait... traits) {
        return new Variants(all.stream().filter(choice -> choice.variant().traits().containsAll(List.of(traits))),
            withTimeouts || List.of(traits).contains(Trait.TIMEOUT));
    }

    Variants where(Predicate<Variant> condition) {
        return new Variants(all.stream().filter(choice -> condition.test(choice.variant())), withTimeouts);
    }

    /** Runs the case on each variant, a few at a time. */
    void each(ThrowingConsumer<Run> body) {
        inParallel(AT_ONCE, choice -> {
            try (Run run = new Run(choice.driver(), choice.variant())) {
                body.accept(run);
            }
        });
    }

    /** For a case that mostly waits. It prepares the variants a few at a time, and then runs the rest on all at once. */
    void together(ThrowingConsumer<Run> prepare, ThrowingConsumer<Run> rest) {
        together(prepare, runs -> { }, rest);
    }

    /** The same with one event for all variants in between, such as an outage. */
    void together(ThrowingConsumer<Run> prepare, ThrowingConsumer<List<Run>> event, ThrowingConsumer<Run> rest) {
        Map<Choice, Run> runs = new ConcurrentHashMap<>();
        try {
            inParallel(AT_ONCE, choice -> {
                runs.put(choice, new Run(choice.driver(), choice.variant()));
                prepare.accept(runs.get(choice));
            });
            assertAll(() -> event.accept(List.copyOf(runs.values())));
            inParallel(choices.size(), choice -> rest.accept(runs.get(choice)));
        } finally {
            inParallel(choices.size(), choice -> Optional.ofNullable(runs.get(choice)).ifPresent(Run::close));
        }
    }

    /** Like {@code together}, for a case whose second part stops the consumer and waits for its grace period. */
    void stopping(ThrowingConsumer<Run> prepare, ThrowingConsumer<Run> rest) {
        if (choices.stream().anyMatch(choice -> choice.driver().stopsInTurn())) {
            choices.forEach(choice -> new Variants(Stream.of(choice), withTimeouts).together(prepare, rest));
        } else {
            together(prepare, rest);
        }
    }

    private void inParallel(int atOnce, ThrowingConsumer<Choice> work) {
        assumeFalse(choices.isEmpty(), "the case applies to none of these consumers");
        ExecutorService threads = Executors.newFixedThreadPool(atOnce);
        List<Executable> failures = new CopyOnWriteArrayList<>();
        choices.stream().map(choice -> CompletableFuture.runAsync(() -> {
            try {
                work.accept(choice);
            } catch (Throwable e) {
                failures.add(() -> fail(choice + ": " + e, e));
            }
        }, threads)).toList().forEach(CompletableFuture::join);
        threads.shutdown();
        assertAll(failures);
    }
}
