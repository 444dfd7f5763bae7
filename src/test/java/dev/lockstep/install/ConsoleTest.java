package dev.lockstep.install;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import org.jboss.dmr.ModelNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConsoleTest {
    @ParameterizedTest
    @CsvSource({"127.0.0.1, /, http://127.0.0.1:6732/", "0.0.0.0, /queues, http://localhost:6732/queues/",
        "0:0:0:0:0:0:0:0, /, http://localhost:6732/", "0:0:0:0:0:0:0:1, /, http://[0:0:0:0:0:0:0:1]:6732/"})
    void isAtTheBoundPortOfAServerWithAPortOffset(String bound, String root, String address) {
        assertEquals(Optional.of(address), Console.address(binding(bound), web(root)));
    }

    @Test
    void hasNoAddressUnlessLockstepListensAndIsDeployed() {
        assertEquals(Optional.empty(), Console.address(model("{'port': 6632, 'bound': false}"), web("/")));
        assertEquals(Optional.empty(), Console.address(binding("127.0.0.1"), Model.root(new ModelNode())));
    }

    private static Model binding(String address) {
        return model("{'port': 6632, 'bound': true, 'bound-port': 6732, 'bound-address': '" + address + "'}");
    }

    private static Model web(String root) {
        return model("{'context-root': '" + root + "'}");
    }

    private static Model model(String attributes) {
        return Model.root(ModelNode.fromJSONString(attributes.replace('\'', '"')));
    }
}
