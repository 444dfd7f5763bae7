package dev.lockstep.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import java.util.List;
import org.jboss.dmr.ModelNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AliasNamesTest {
    private static final ModelNode SERVER = ModelNode.fromJSONString("""
        {"naming": {"binding": {"java:/JmsXA": {"lookup": "java:/elsewhere"}}},
         "datasources": {"data-source": {"LockstepDS": {"jndi-name": "java:/jdbc/lockstep"}, "Unnamed": {"jndi-name": null},
           "Other": {"jndi-name": {"EXPRESSION_VALUE": "${no.such.property:java:jboss/datasources/OtherDS}"}},
           "Secret": {"jndi-name": {"EXPRESSION_VALUE": "${no.such.property}"}}}},
         "messaging-activemq": {"external-jms-queue": {"orders": {"entries": ["queue/orders"]}}}}""");

    @Test
    void takesEachNameOnce() {
        assertEquals(new AliasNames(List.of("java:/OrdersDS", "java:jboss/datasources/ShopDS", "java:global/a", "java:/jdbc/lockstep2"),
            List.of()), AliasNames.of(" java:/OrdersDS, java:jboss/datasources/ShopDS,java:/jboss/datasources/ShopDS,java:global/a,,"
                + "java:/jdbc/lockstep2", SERVER));
        assertEquals(new AliasNames(List.of(), List.of()), AliasNames.of("", new ModelNode()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"OrdersDS", "java:", "java:/", "java:/a/", "java:/a//b", "java:/a java:/b", "java:/a;java:/b", "java:app/a",
        "java:comp/env/a", "java:/comp/a", "jdbc:postgresql://db/shop"})
    void refusesWhatIsNoGlobalName(String name) {
        assertLinesMatch(List.of("\\Q" + name + "\\E is not a global JNDI name.*"), AliasNames.of(name, SERVER).faults());
    }

    @ParameterizedTest
    @ValueSource(strings = {"java:/JmsXA", "java:/jdbc/lockstep", "java:/jboss/datasources/OtherDS", "java:/queue/orders", "java:/jdbc",
        "java:/jdbc/lockstep/a", "java:jboss/UserTransaction"})
    void refusesANameThatIsBound(String name) {
        AliasNames aliases = AliasNames.of(name, SERVER);

        assertLinesMatch(List.of(name + " is bound already.*"), aliases.faults());
        assertEquals(List.of(), aliases.names());
    }
}
