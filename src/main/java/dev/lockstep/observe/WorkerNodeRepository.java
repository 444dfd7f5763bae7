package dev.lockstep.observe;

import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;

/** Writes what this node's handlers do, and reads it of all nodes. */
@ApplicationScoped
public class WorkerNodeRepository extends PipelineRepository {
    private static final String REPORT = """
        insert into lockstep.worker_node (node, handlers, waiting_pops, reported_at) values (?, ?, ?, clock_timestamp())
        on conflict (node) do update set handlers = excluded.handlers, waiting_pops = excluded.waiting_pops,
          reported_at = excluded.reported_at""";

    /** Nodes that were killed stay for an hour, so that somebody sees when they were last heard. */
    private static final String REMOVE_SILENT = """
        delete from lockstep.worker_node where node in (
            select node from lockstep.worker_node where reported_at < statement_timestamp() - interval '1 hour' for update skip locked)""";

    void report(String node, String handlers, String waitingPops) {
        Pipeline pipeline = new Pipeline();
        pipeline.update(REPORT, node, handlers, waitingPops);
        pipeline.update(REMOVE_SILENT);
        run(pipeline);
    }

    void remove(String node) {
        change("delete from lockstep.worker_node where node = ?", node);
    }

    /** All nodes but one. */
    List<WorkerNode> others(String node) {
        return entities.createQuery("select n from WorkerNode n where n.node <> :node order by n.node", WorkerNode.class)
            .setParameter("node", node).getResultList();
    }
}
