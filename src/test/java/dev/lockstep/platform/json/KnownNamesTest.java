package dev.lockstep.platform.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.input.Destructive;
import dev.lockstep.platform.input.Warnings;
import dev.lockstep.platform.security.Routes;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KnownNamesTest {
    private static final KnownNames NAMES = KnownNames.of("parameter", "queue", "consumerGroup", "enabled");

    @Destructive(narrowedBy = "reason")
    private static Warnings destructiveCall() throws NoSuchMethodException {
        Destructive route = KnownNamesTest.class.getDeclaredMethod("destructiveCall").getAnnotation(Destructive.class);
        return Warnings.begin(route, Map.of("queue", "orders"));
    }

    @AfterEach
    void end() {
        Warnings.end();
    }

    @ParameterizedTest
    @ValueSource(strings = {"partition", "partiton", "Partitions", "partition_id", "group", "gruop", "consumer-group", "CONSUMERGROUP",
        "queu", "olderThanDays", "olderthan", "before", "timestmap", "untill", "durationMs", "minutes", "for", "dryRun", "dry_run", "dryrn",
        "limit", "ids[]", "id", "transactionid", "errorMessage", "if-empty", "targetQueue", "enabeld", "reasn"})
    void refusesWhatWouldNarrowADestructiveCall(String name) throws NoSuchMethodException {
        destructiveCall();
        assertTrue(assertThrows(Refusal.class, () -> NAMES.checkQuery(Map.of(name, List.of("1")))).getMessage().startsWith(name + " "));
    }

    @ParameterizedTest
    @CsvSource({"requestId,1", "traceId,1", "comment,x", "note,x", "_,1", "pretty,1", "force,true", "format,json", "ticket,7", "user,ann",
        "dryRun,False", "queueName,orders"})
    void onlyWarnsOfOthers(String name, String value) throws NoSuchMethodException {
        Warnings warnings = destructiveCall();
        NAMES.checkQuery(Map.of(name, List.of(value)));
        assertTrue(warnings.sentences().get(0).startsWith(name + " is no parameter and was ignored"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"consumer_group", "consumer-group", "consumergroup", "ConsumerGroup", "CONSUMER_GROUP"})
    void refusesAKnownNameInAnotherSpellingOnEveryRoute(String name) {
        Warnings.begin(null, Map.of());
        assertEquals(name + " is no parameter; did you mean consumerGroup?",
            assertThrows(Refusal.class, () -> NAMES.checkQuery(Map.of(name, List.of("audit")))).getMessage());
    }

    @ParameterizedTest
    @ValueSource(strings = {"consumerGroups", "consumerGruop", "group", "_"})
    void onlyWarnsOfASlipBecauseANewerClientMayMeanIt(String name) {
        Warnings warnings = Warnings.begin(null, Map.of());
        NAMES.checkQuery(Map.of(name, List.of("audit")));
        assertTrue(warnings.sentences().get(0).startsWith(name + " is no parameter and was ignored"));
    }

    @ParameterizedTest
    @CsvSource({"100,100", "101,100"})
    void limitsTheWarningsButNotTheCheck(int names, int sentences) throws NoSuchMethodException {
        Warnings warnings = destructiveCall();
        IntStream.range(0, names).forEach(i -> NAMES.checkQuery(Map.of("x" + i, List.of(""))));
        assertEquals(sentences, warnings.sentences().size());
        assertThrows(Refusal.class, () -> NAMES.checkQuery(Map.of("partition", List.of("a"))));
    }

    @Test
    void shortensLongNamesBetweenCharacters() {
        assertEquals("x".repeat(64), Warnings.shown("x".repeat(64)));
        assertEquals("x".repeat(63) + "...", Warnings.shown("x".repeat(63) + "😀"));
    }

    @Test
    void eachRouteThatDeletesIsDestructive() {
        assertEquals(List.of(), Routes.all().stream()
            .filter(route -> route.toString().matches("DELETE .*|POST .*/(seek|skip|replay|pauses?)"))
            .filter(route -> !route.method().isAnnotationPresent(Destructive.class)).toList());
    }
}
