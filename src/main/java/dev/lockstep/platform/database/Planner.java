package dev.lockstep.platform.database;

import dev.lockstep.platform.configuration.Setting;
import dev.lockstep.platform.configuration.Settings;
import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Makes the planner settings of Lockstep's own statements, and keeps them from the SQL of applications. A transaction of Lockstep alone makes
 * them once. In a transaction that is shared with an application, they are restored before SQL of the application can run.
 */
@ApplicationScoped
public class Planner {
    /** How PostgreSQL plans the statements of a pipeline. */
    enum Mode {
        /**
         * Once for each connection, because planning takes longer than running. The plan must stay good when tables grow, so it uses indexes
         * and joins in the order of the SQL.
         */
        KEPT_PLANS("off", "1", "force_generic_plan"),
        /** For each execution, because the best plan depends on the values, such as optional filters. */
        SEARCHES("on", "8", "auto"),
        /** For each execution too, but by indexes, because an index that a vacuum has found almost empty seems dearer than its table. */
        INDEXED_SEARCHES("off", "8", "auto"),
        /** These statements have no plan, and may have to run where PostgreSQL accepts nothing else. */
        COMMANDS(null, null, null);

        /** Compiling a plan takes longer than all that is won by it. */
        private static final String SETTINGS = """
            select set_config('planner.before', concat_ws(' ', current_setting('enable_seqscan'), current_setting('enable_bitmapscan'),
                       current_setting('join_collapse_limit'), current_setting('plan_cache_mode'), current_setting('jit')), true),
                   set_config('enable_seqscan', '%1$s', true), set_config('enable_bitmapscan', '%1$s', true),
                   set_config('join_collapse_limit', '%2$s', true), set_config('plan_cache_mode', '%3$s', true),
                   set_config('jit', 'off', true)""";

        private final String settings;

        Mode(String scans, String joins, String cache) {
            this.settings = SETTINGS.formatted(scans, joins, cache);
        }
    }

    private static final String RESTORE = """
        select set_config('enable_seqscan', s[1], true), set_config('enable_bitmapscan', s[2], true),
               set_config('join_collapse_limit', s[3], true), set_config('plan_cache_mode', s[4], true), set_config('jit', s[5], true)
        from string_to_array(current_setting('planner.before'), ' ') s""";

    private static final Object SHARED = "shared";
    /** A shared transaction has the settings for kept plans, because another such pipeline follows. */
    private static final Object BORROWED = "borrowed";

    @Inject
    private Citus citus;
    @Resource(lookup = "java:comp/TransactionSynchronizationRegistry")
    private TransactionSynchronizationRegistry transaction;

    private boolean makesSettings;

    @Inject
    void configure(Settings settings) {
        makesSettings = settings.flag(Setting.PLANNER_SETTINGS);
    }

    /** The queries that a pipeline needs around its own statements. */
    record Frame(Optional<String> before, Optional<String> after) {
        static final Frame NONE = new Frame(Optional.empty(), Optional.empty());
        private static final Map<String, String> SILENT = new ConcurrentHashMap<>();

        /** An update of JPA must return no rows. So each query becomes the condition, evaluated once, of a write that matches no row. */
        Frame withoutRows() {
            return new Frame(before.map(Frame::silent), after.map(Frame::silent));
        }

        static String silent(String query) {
            return SILENT.computeIfAbsent(query,
                any -> "delete from lockstep.system_switch where (select s::text from (" + query + ") s) = ''");
        }
    }

    /**
     * Returns {@code column = value} for a join that must look up each row by the index that begins with this column. With a plain equality,
     * PostgreSQL also considers reading that whole index in order, and does so if its statistics say that the table is empty.
     */
    public static String lookUp(String column, String value) {
        return column + " = any (array[" + value + "])";
    }

    /** Says that from here on the current transaction also runs SQL of an application. */
    public void share() {
        transaction.putResource(Planner.class, SHARED);
    }

    /** Treats the transaction of an application as shared while the code runs, and then as before. */
    <T> T shareDuring(Supplier<T> code) {
        Object before = transaction.getResource(Planner.class);
        share();
        try {
            return code.get();
        } finally {
            transaction.putResource(Planner.class, before);
        }
    }

    /** Whether the current transaction is shared, so that functions with their own settings save work, and the database takes those. */
    public boolean prefersFunctions() {
        return makesSettings() && transaction.getResource(Planner.class) == SHARED;
    }

    /** Whether the current transaction also runs SQL of an application. */
    public boolean isShared() {
        return transaction.getResource(Planner.class) == SHARED || isBorrowed();
    }

    /** Whether the database takes planner settings. */
    public boolean makesSettings() {
        return makesSettings && !citus.isDistributed();
    }

    /** Whether the next pipeline has to restore the settings. */
    boolean isBorrowed() {
        return transaction.getResource(Planner.class) == BORROWED;
    }

    /** The statement that restores the settings before the end of a pipeline, after which the transaction is shared. */
    public Optional<String> restoration() {
        return makesSettings() ? Optional.of(RESTORE) : Optional.empty();
    }

    /** Returns what the next pipeline needs, and notes that it runs. */
    Frame frame(Mode mode, boolean isFollowed) {
        Object current = transaction.getResource(Planner.class);
        if (mode == Mode.COMMANDS || mode == current || !makesSettings()) {
            return Frame.NONE;
        }
        if (current == SHARED || current == BORROWED) {
            transaction.putResource(Planner.class, isFollowed ? BORROWED : SHARED);
            return new Frame(Optional.ofNullable(current == SHARED ? mode.settings : null), isFollowed ? Optional.empty() : restoration());
        }
        transaction.putResource(Planner.class, mode);
        return new Frame(Optional.of(mode.settings), Optional.empty());
    }
}
