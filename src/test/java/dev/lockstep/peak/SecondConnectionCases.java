package dev.lockstep.peak;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.queues.Queues;
import dev.lockstep.step.Jobs;
import dev.lockstep.step.Lockstep;
import dev.lockstep.testing.Broker;
import dev.lockstep.worker.spi.HandlerContext;
import dev.lockstep.worker.spi.Workers;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Calls each method of the Java API after a flush, with an empty pool. docs/java-reference.md lists those that need a connection. */
interface SecondConnectionCases {
    String AT_COMMIT = "Lockstep.applyAtCommit/1";

    Shop shop();

    @Test
    default void cancellationsAndQueuesNeedASecondConnectionAndOnPayaraSoDoApplyAndStatus() {
        Set<String> methods = methodsOf(Lockstep.class, Jobs.class, Queues.class, Workers.class);
        // its commit would free a connection
        methods.remove(AT_COMMIT);
        Set<String> expected = methodsOf(Jobs.class, Queues.class);
        if (Shop.ON_PAYARA) {
            expected.add("Lockstep.apply/1");
        } else {
            expected.removeIf(method -> method.startsWith("Jobs.status/"));
        }

        assertFailInRequests(expected, "persist flush", methods);

        // the handler that was started without a connection registers its group later
        await().until(() -> shop().database().number("select count(*) from lockstep.consumer_group g"
            + " join lockstep.queue q on q.id = g.queue_id where q.name = 'peak-stopped' and g.name = 'late'") == 1);
    }

    @Test
    default void applyAtCommitAndItsCommitNeedNone() {
        assertFailInRequests(Set.of(), "persist flush", Set.of(AT_COMMIT));
    }

    /** As in the manual's example. */
    @Test
    default void applyBeforeTheFlushAndItsCommitNeedNone() {
        assertFailInRequests(Set.of(), "mark persist", Set.of("applyAndCommit"));
    }

    @Test
    default void theKeysAndTheSqlOfAHandlerNeedOneOnlyOnPayara() {
        Shop shop = shop();
        String round = shop.queue();
        Set<String> methods = methodsOf(HandlerContext.class);
        shop.lockstep().push(methods.stream().map(method -> Broker.item("peak-calls", method, null, round)).toList());

        assertFail(methods.stream().filter(name -> Shop.ON_PAYARA && name.matches(".*\\.(key|get|put|increment|delete|execute|query)/."))
            .collect(Collectors.toSet()), methods, round);

        await().until(() -> shop.database().number("select count(*) from public.peak_sale where queue = ?", round) == methods.size() + 1);
    }

    private void assertFailInRequests(Set<String> expected, String before, Set<String> methods) {
        Shop shop = shop();
        String round = shop.queue();
        List<CompletableFuture<String>> requests = methods.stream().map(method -> shop.run(round, before + " " + method)).toList();
        assertFail(expected, methods, round);
        Shop.assertNoneFails(requests);
    }

    private void assertFail(Set<String> expected, Set<String> methods, String round) {
        Shop shop = shop();
        Supplier<Map<String, String>> outcomes = () -> shop.application().get("/peak/run?queue=" + round).text().lines()
            .map(line -> line.split("=", 2)).collect(Collectors.toMap(parts -> parts[0], parts -> parts[1]));
        await().untilAsserted(() -> assertEquals(methods, outcomes.get().keySet()));

        assertEquals("ok", shop.run(round, "commit fillPool").join());

        Map<String, String> failures = new TreeMap<>(outcomes.get());
        failures.values().removeIf("ok"::equals);
        assertEquals(expected, failures.keySet(), failures::toString);
        failures.values().removeIf(text -> text.contains("second connection") && text.contains("two connections for each"));
        assertEquals(Map.of(), failures, "each error names the cause and the remedies");
    }

    private static Set<String> methodsOf(Class<?>... types) {
        return Stream.of(types).flatMap(type -> Stream.of(type.getMethods()))
            .map(method -> method.getDeclaringClass().getSimpleName() + "." + method.getName() + "/" + method.getParameterCount())
            .collect(Collectors.toCollection(TreeSet::new));
    }
}
