package dev.lockstep.pop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.testing.Broker;
import dev.lockstep.testing.LockstepArchive;
import java.util.List;
import java.util.Map;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Where a new group starts if it pops one partition. */
@ArquillianTest
@RunAsClient
class PartitionPopsIT {
    private final Broker broker = Broker.ofTestServer();
    private final String queue = Broker.unique("partitioned");

    @Deployment(testable = false)
    static WebArchive war() {
        return LockstepArchive.with();
    }

    private List<String> pop(String path, String more) {
        return Broker.messages(broker.pop(queue + path, "consumerGroup=g&autoAck=true" + more)).stream()
            .map(message -> message.get("transactionId").textValue()).toList();
    }

    @ParameterizedTest
    @CsvSource({"true,Default,''", "true,missing,''", "true,missing,&wait=true&timeout=20", "false,Default,''"})
    void getsWhatIsPushedBetweenItsPops(boolean ordered, String partition, String more) {
        broker.http().post("/api/v1/configure", Map.of("queue", queue, "ordered", ordered));
        broker.push(queue, "Default", "older", 1);
        assertEquals(List.of(), pop("/partition/" + partition, more));

        broker.push(queue, partition, "between", 2);

        assertEquals(List.of("between"), pop("/partition/" + partition, more));
    }

    @Test
    void getsWhatIsPushedAfterThePopOfItsStep() {
        broker.push(queue, "p", "older", 1);
        broker.http().post("/api/v1/transaction", Map.of("pop", Map.of("queue", queue, "partition", "p", "consumerGroup", "g"),
            "operations", List.of(Map.of("type", "push", "queue", queue, "partition", "other", "payload", 1))));

        broker.push(queue, "p", "between", 2);

        assertEquals(List.of("between"), pop("/partition/p", ""));
    }

    @Test
    void isNotRegisteredAndCreatesNoQueue() {
        assertEquals(List.of(), pop("/partition/p", ""));
        assertEquals(404, broker.http().get("/api/v1/resources/queues/" + queue).status());
        broker.push(queue, "other", "elsewhere", 1);

        assertEquals(List.of(), pop("/partition/p", ""));

        assertEquals(List.of("elsewhere"), pop("", "&subscriptionMode=all"));
    }

    @Test
    void storesNothingIfItAsksForNewMessages() {
        broker.push(queue, "p", "older", 1);
        assertEquals(List.of(), pop("/partition/p", "&subscriptionMode=new"));
        assertEquals(List.of("older"), pop("/partition/p", "&subscriptionMode=all"));
    }
}
