package dev.lockstep.platform.database;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.jspecify.annotations.NullMarked;

/** What this node knows about Citus in its database. It may be installed, and then distribute the cell, while the node runs. */
@NullMarked
@ApplicationScoped
public class Citus {
    private static final System.Logger LOG = System.getLogger(Citus.class.getName());
    static final String INSTALLED = "select from pg_extension where extname = 'citus'";
    /** Citus gives each table that it manages this trigger. Its own catalog cannot be named where it is missing. */
    static final String DISTRIBUTED = """
        select from pg_trigger where tgrelid = 'lockstep.queue'::regclass and tgfoid::regproc::text like '%citus_truncate_trigger'""";
    /** Returns the name of a {@link Stage}. */
    public static final String STAGE = """
        select case when not exists (%s) then 'ABSENT' when exists (%s) then 'DISTRIBUTED' else 'INSTALLED' end"""
        .formatted(INSTALLED, DISTRIBUTED);

    private enum Stage { ABSENT, INSTALLED, DISTRIBUTED }

    @Inject
    private Schema schema;

    private volatile Stage stage = Stage.ABSENT;

    /** Reads the row of {@link #STAGE}. */
    public static String stageIn(ResultSet row) throws SQLException {
        return row.getString(1);
    }

    /** Takes the result of {@link #STAGE}. There is no way back until a restart, because running transactions rely on it. */
    public synchronized void found(String name) {
        Stage now = Stage.valueOf(name);
        if (now.compareTo(stage) > 0) {
            stage = now;
            if (isDistributed()) {
                LOG.log(System.Logger.Level.INFO, "Citus distributes the schema {0}", schema.name());
            }
        }
    }

    /** Whether the cell may be distributed at any moment. */
    boolean isInstalled() {
        return stage != Stage.ABSENT;
    }

    /** Whether the cell's rows may be on another machine than the one that this node connects to. */
    public boolean isDistributed() {
        return stage == Stage.DISTRIBUTED;
    }
}
