package dev.lockstep.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.UUID;
import org.awaitility.Awaitility;

/** Sends the heartbeats of a node of data format 9. Closing it ends the upgrade, as an operator can. */
public final class OlderNode implements AutoCloseable {
    private final Http node;
    private final TestDatabase database;

    public OlderNode(Http node, TestDatabase database) {
        this.node = node;
        this.database = database;
    }

    /** Returns when the node has heard of it. */
    public OlderNode announce() {
        Awaitility.await().until(() -> {
            beat();
            return isUpgradeUnderWay();
        });
        return this;
    }

    /** One heartbeat counts for a minute. */
    public void beat() {
        database.execute("select pg_notify('lockstep', ?)", "9@" + new UUID(0, 9));
    }

    @Override
    public void close() {
        // a heartbeat may still be on its way
        Awaitility.await().during(Duration.ofMillis(500)).until(() -> {
            database.execute("update lockstep.system_switch set is_on = false where name = 'format_9_nodes'");
            return !isUpgradeUnderWay();
        });
    }

    private boolean isUpgradeUnderWay() {
        boolean isOn = database.number("select count(*) from lockstep.system_switch where name = 'format_9_nodes' and is_on") > 0;
        // this route makes the node read all switches
        assertEquals(200, node.get("/api/v1/system/maintenance/pop").status());
        return isOn;
    }
}
