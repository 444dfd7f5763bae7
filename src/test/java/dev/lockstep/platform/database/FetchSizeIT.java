package dev.lockstep.platform.database;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.testing.TestDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

class FetchSizeIT {
    @Test
    void aStatementOfAPipelineLocksAllItsRowsBeforeTheNextOneRuns() throws SQLException {
        TestDatabase database = TestDatabase.create("fetch_size");
        database.execute("create table public.job as select id from generate_series(1, 5) id");
        PGSimpleDataSource source = database.dataSource();
        source.setDefaultRowFetchSize(1);
        Pipeline pipeline = new Pipeline();
        pipeline.query("select id from public.job for update", row -> true);
        Rows<Long> locked = pipeline.query("select count(*) as n from public.job where xmax::text <> '0'", row -> row.getLong("n"));

        try (Connection connection = source.getConnection()) {
            connection.setAutoCommit(false);
            pipeline.runOn(connection, new Schema("lockstep"));
        }

        assertEquals(List.of(5L), locked.list());
    }
}
