package dev.lockstep.observe;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;

/** What the handlers of a node do, as it last reported. */
@Entity
@Table(name = "worker_node", schema = "lockstep")
public class WorkerNode {
    /** The host's name and a part that is new with every start. */
    @Id
    private String node;
    /** JSON: a list of {@link HandlerActivity.Report}. */
    private String handlers;
    /** JSON; null if the node does not report its waiting pops. */
    private String waitingPops;

    private Instant reportedAt;

    protected WorkerNode() {
    }

    String node() {
        return node;
    }

    String handlers() {
        return handlers;
    }

    String waitingPops() {
        return waitingPops;
    }

    Instant reportedAt() {
        return reportedAt;
    }
}
