package dev.lockstep.jms.adapter;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.testing.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The adapter and {@code install-jms} agree on which connection factories belong to the server's own broker. */
class OpenMqAddressTest {
    private static final String DOMAIN = """
        resources.connector-resource.jms/a.b.pool-name=pool
        resources.connector-connection-pool.pool.resource-adapter-name=%s
        resources.connector-connection-pool.pool.connection-definition-name=jakarta.jms.ConnectionFactory
        resources.connector-connection-pool.pool.property.%s=%s
        """;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        7676 | AddressList               | ''                             | false
        7677 | AddressList               | localhost                      | false
        7676 | addressList               | mq://localhost:7676/           | false
        7676 | imqAddressList            | mqtcp://127.0.0.1:7676/jms     | false
        7676 | AddressList               | Own.example, localhost:7676    | false
        7677 | AddressList               | own.example                    | true
        7676 | AddressList               | localhost:7677                 | true
        7676 | MessageServiceAddressList | localhost:7676,other.example   | true
        7676 | ConnectionURL             | http://other.example/imq       | true
        7676 | AddressList               | ${ENV=BROKER}                  | true
        7676 | imqBrokerHostName         | localhost                      | false
        7676 | imqBrokerHostName         | other.example                  | true
        7676 | imqBrokerHostPort         | 7676                           | false
        7676 | imqBrokerHostPort         | 7677                           | true
        7676 | UserName                  | other.example                  | false""")
    void anAddressLeadsToAnotherBroker(String port, String property, String value, boolean isOther) throws IOException {
        assertEquals(isOther, OpenMqAddress.of("own.example:" + port).differsFrom(property, value));
        assertEquals(isOther ? "other\tjms/a.b\t" + property + "=" + value + "\n" : "own\tjms/a.b\ttrue\t\n",
            ofScript(port, DOMAIN.formatted("jmsra", property, value)));
    }

    @ParameterizedTest
    @CsvSource({"lockstep-jms, ''", "activemq-rar, other jms/a.b the adapter activemq-rar"})
    void theScriptLeavesOtherAdaptersAlone(String adapter, String printed) throws IOException {
        assertEquals(printed, ofScript("7676", DOMAIN.formatted(adapter, "UserName", "guest")).replace('\t', ' ').strip());
    }

    private String ofScript(String port, String domain) throws IOException {
        return Programs.assertSucceeds("env", "HOST=own.example", "PORT=" + port, "awk", "-f", "server-config/payara/factories.awk",
            Files.writeString(folder.resolve("domain"), domain));
    }
}
