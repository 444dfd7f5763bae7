package dev.lockstep.observe;

import dev.lockstep.observe.DatabaseViews.Node;
import dev.lockstep.observe.DatabaseViews.PostgresStats;
import dev.lockstep.observe.DatabaseViews.SystemMetrics;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.security.AccessLevel;
import dev.lockstep.platform.security.QueueFrom;
import dev.lockstep.platform.security.QueueFrom.Source;
import dev.lockstep.platform.security.RequiredLevel;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;

/** The part of {@code /api/v1/analytics} that shows how this node and its database are doing. */
@Path("/api/v1/analytics")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@RequiredLevel(AccessLevel.READ_ONLY)
@QueueFrom(Source.NOWHERE)
public class DatabaseResource {
    @Inject
    private DatabaseRepository database;
    @Inject
    private Transactions transactions;

    @GET
    @Path("system-metrics")
    public SystemMetrics systemMetrics() {
        Node node = Node.current();
        return transactions.call(() -> database.systemMetrics(node));
    }

    @GET
    @Path("postgres-stats")
    public PostgresStats postgresStats() {
        return transactions.call(database::postgresStats);
    }
}
