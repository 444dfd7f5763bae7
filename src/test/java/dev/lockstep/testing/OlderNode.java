package dev.lockstep.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.platform.upgrade.OlderFormat;
import java.time.Duration;
import java.util.UUID;
import org.awaitility.Awaitility;

/** Sends the heartbeats of a node of an older data format. Closing it ends the upgrade, as an operator can. */
public final class OlderNode implements AutoCloseable {
    private final Http node;
    private final TestDatabase database;
    private final String switchName;

    /** One of format 9. */
    public OlderNode(Http node, TestDatabase database) {
        this(node, database, OlderFormat.NINE);
    }

    public OlderNode(Http node, TestDatabase database, OlderFormat format) {
        switchName = format.whileRunning().column();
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
        database.execute("select pg_notify('lockstep', ?)", switchName.replaceAll("\\D", "") + "@" + new UUID(0, 9));
    }

    @Override
    public void close() {
        // a heartbeat may still be on its way
        Awaitility.await().during(Duration.ofMillis(500)).until(() -> {
            database.execute("update lockstep.system_switch set is_on = false where name = ?", switchName);
            return !isUpgradeUnderWay();
        });
    }

    private boolean isUpgradeUnderWay() {
        boolean isOn = database.number("select count(*) from lockstep.system_switch where name = ? and is_on", switchName) > 0;
        // this route makes the node read all switches
        assertEquals(200, node.get("/api/v1/system/maintenance/pop").status());
        return isOn;
    }
}
