package dev.lockstep.platform.cell;

import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.job.Polled;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;

/** The table {@code tenant_cell}. Each server reads it every second, also one without cells: it must refuse the tenants of others. */
@ApplicationScoped
public class TenantCellRepository extends PipelineRepository implements Polled {
    private record Row(UUID tenant, String cell) {
    }

    @Override
    public Runnable read(Pipeline pipeline) {
        if (!Cell.current().isFirst()) {
            return () -> { };
        }
        Rows<Row> rows = pipeline.query("select tenant, cell from lockstep.tenant_cell",
            row -> new Row(Columns.uuid(row, "tenant"), row.getString("cell")));
        return () -> Cell.assign(rows.list().stream().collect(Collectors.toMap(Row::tenant, Row::cell)));
    }

    /** Keeps other assignments of the tenant waiting, and returns its cell; empty if this server does not have it. */
    Optional<Cell> lock(UUID tenant) {
        Pipeline pipeline = new Pipeline();
        pipeline.query("select pg_advisory_xact_lock(hashtextextended(?, 0))", row -> null, "cell of " + tenant);
        Rows<String> cell = pipeline.query("select cell from lockstep.tenant_cell where tenant = ?", row -> row.getString("cell"), tenant);
        run(pipeline);
        return Cell.find(cell.first().orElse(Cell.first().name()));
    }

    /** Stores the cell of a tenant. */
    void write(UUID tenant, Cell cell) {
        if (cell.isFirst()) {
            entities.createQuery("delete from TenantCell t where t.tenant = :tenant").setParameter("tenant", tenant).executeUpdate();
        } else {
            entities.merge(new TenantCell(tenant, cell.name()));
            // now, while the thread works for the cell that has the table
            entities.flush();
        }
    }
}
