package dev.lockstep.step;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.testing.TypoLog;
import dev.lockstep.worker.spi.QueueHandler;
import java.lang.annotation.Annotation;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TyposTest {
    @Retention(RetentionPolicy.RUNTIME)
    @interface Retry {
    }

    static class Billing {
    }

    @Retry
    static class Billing2 {
    }

    private static final String BILLING = "dev.lockstep.step.TyposTest$Billing";
    private static final String VARIABLE = "DEV_LOCKSTEP_STEP_TYPOSTEST_BILLING";
    private static final List<Class<? extends Annotation>> ANNOTATIONS = List.of(QueueHandler.class, dev.lockstep.worker.spi.Retry.class);

    /** Looks properties up as MicroProfile Config does. */
    private static List<String> warnings(Class<?> type, String... given) {
        List<String> names = List.of(given);
        return new MistypedOptions(type, ANNOTATIONS, name -> Optional.of("4")
            .filter(value -> names.contains(name) || names.contains(name.toUpperCase(Locale.ROOT).replaceAll("\\W", "_")))).warnings(names);
    }

    @ParameterizedTest
    @ValueSource(strings = {"orders ", " orders", "orders\t", "orders\r", "orders\u00a0", "\ufefforders", "\"orders\"", "'orders' ",
        "orders  # of the shop", "orders,"})
    void suggestsTheBareName(String name) {
        assertTrue(MistypedName.warning("queue", name).orElseThrow().contains("Did you mean \"orders\"?"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "orders", "shop.orders-eu_1", "new orders", "Aufträge", "customers' orders", "line #2"})
    void acceptsAHealthyName(String name) {
        assertEquals(Optional.empty(), MistypedName.warning("queue", name));
    }

    @Test
    void logsANameOnceAndOnOneLine() {
        TypoLog log = new TypoLog();
        Typos.checkName("group", "a\nb {0}\r");
        Typos.checkName("group", "a\nb {0}\r");
        log.assertWarnings("\"a<U+000A>b {0}<U+000D>\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {BILLING + "/QueueHandler/concurency", BILLING + "/QueueHandler/Concurrency", BILLING + "/concurrency",
        BILLING + "/QueueHandlr/concurrency", BILLING + ".QueueHandler.concurrency", VARIABLE + "_QUEUEHANDLER_CONCURENCY",
        BILLING + "s/QueueHandler/concurrency", "Billing/QueueHandler/concurrency"})
    void suggestsTheOption(String name) {
        assertEquals(List.of("The property " + name + "=4 is ignored. Did you mean " + BILLING + "/QueueHandler/concurrency?"),
            warnings(Billing.class, name));
    }

    @Test
    void listsTheOptionsUnlessAnotherLibraryHasTheAnnotation() {
        assertTrue(warnings(Billing.class, BILLING + "/Retry/delay").get(0).contains("Retry/delayMillis"));
        assertEquals(List.of(), warnings(Billing2.class, BILLING + "2/Retry/delay"));
    }

    @Test
    void acceptsHealthyProperties() {
        assertEquals(List.of(), warnings(Billing.class, BILLING + "/QueueHandler/concurrency", VARIABLE + "_RETRY_DELAYMILLIS",
            "dev.lockstep.step.typostest.billing.retry.delaymillis", BILLING + "/Timeout/value", BILLING + "/onMessage/Retry/delay",
            BILLING + ".timeout", BILLING + ".retry.limit", BILLING + "2/QueueHandler/concurrency", "other.Billing/QueueHandler/group"));
    }

    @Test
    void aPropertyThatCannotBeReadStopsNoApplication() {
        TypoLog log = new TypoLog();
        Typos.checkOptions(Billing.class, ANNOTATIONS, List.of(BILLING + "/concurrency"), name -> {
            throw new IllegalArgumentException("an expression has no value");
        });
        log.assertWarnings();
    }
}
