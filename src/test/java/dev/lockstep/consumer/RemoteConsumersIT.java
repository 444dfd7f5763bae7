package dev.lockstep.consumer;

import dev.lockstep.spring.JmsListenerDriver;
import dev.lockstep.spring.SpringDriver;
import dev.lockstep.testing.LockstepArchive;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The contract for the consumers outside the server: the Java client, and Spring's listeners of both kinds. */
@ArquillianTest
@RunAsClient
class RemoteConsumersIT implements FullContract, GatewayCases {
    private static ClientDriver client;
    private static SpringDriver spring;
    private static JmsListenerDriver jms;

    @Deployment(testable = false)
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @BeforeAll
    static void start() {
        client = new ClientDriver();
        spring = new SpringDriver();
        jms = new JmsListenerDriver();
    }

    @AfterAll
    static void stop() {
        client.close();
        spring.close();
        jms.close();
    }

    @Override
    public Variants variants() {
        return Variants.of(client, spring, jms);
    }

    @ParameterizedTest
    @EnumSource(names = {"IN_A_SOCKET_IN_TWO_OWN_TRANSACTIONS", "IN_SQL_IN_ITS_OWN_TRANSACTION"})
    void theTransactionsOfSpringEndWithoutTheirThread(Stuck stuck) {
        aShutdownLeavesNothingBehind(stuck);
    }
}
