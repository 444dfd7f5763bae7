package dev.lockstep.schedule;

import dev.lockstep.platform.cell.TenantMoved;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.SqlArray;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.ws.rs.DELETE;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Takes the schedules of a tenant along to its new cell. In the former one they would push where it cannot see or stop them. */
@NullMarked
@ApplicationScoped
public class ScheduleMoveRepository extends PipelineRepository {
    private static final String LOCK = """
        select s.name, to_json(s)::text as columns from lockstep.schedule s
        where s.tenant = ?
        order by s.name limit 100
        for update""";
    private static final String DELETE = "delete from lockstep.schedule where tenant = ? and name = any (?)";
    private static final String ADD = """
        insert into lockstep.schedule select * from json_populate_recordset(null::lockstep.schedule, ?::json)""";

    private record Row(String name, String columns) {
    }

    void move(@Observes TenantMoved moved) {
        for (List<Row> rows = lockSome(moved); !rows.isEmpty(); rows = lockSome(moved)) {
            Pipeline leaving = new Pipeline();
            leaving.update(DELETE, moved.tenant(), SqlArray.texts(rows, Row::name));
            moved.from().run(() -> run(leaving));
            Pipeline arriving = new Pipeline();
            // one of the same name may have been left behind there
            arriving.update(DELETE, moved.tenant(), SqlArray.texts(rows, Row::name));
            arriving.update(ADD, rows.stream().map(Row::columns).collect(Collectors.joining(",", "[", "]")));
            moved.to().run(() -> run(arriving));
        }
    }

    private List<Row> lockSome(TenantMoved moved) {
        Pipeline pipeline = new Pipeline();
        Rows<Row> rows = pipeline.query(LOCK, row -> new Row(row.getString("name"), row.getString("columns")), moved.tenant());
        moved.from().run(() -> run(pipeline));
        return rows.list();
    }
}
