package dev.lockstep.platform.database;

import java.util.List;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Advances Lockstep's sequences if they are behind their tables. Logical replication leaves them so, because it copies only rows. */
@NullMarked
final class SequenceCheck {
    private static final System.Logger LOG = System.getLogger(SequenceCheck.class.getName());
    /** Clients may still hold higher numbers than the tables do: the id of a dropped partition, the version of a deleted key. */
    private static final long GAP = 1_000_000_000;

    /** The tables whose ids come from a sequence. */
    private static final String IDENTITIES = """
        select c.oid::regclass from pg_class c join pg_attribute a on a.attrelid = c.oid
        where c.relnamespace = ?::regnamespace and c.relkind = 'r' and a.attname = 'id' and a.attidentity <> ''
          and c.relname = any (?) and has_table_privilege(c.oid, 'select')
        order by c.relname""";
    private static final String MAY_ADVANCE = "select where has_sequence_privilege(?, 'select') and has_sequence_privilege(?, 'update')";
    private static final String DROPPED = "select max(partition_id) from lockstep.dropped_partition";
    private static final String SOME_VERSIONS = "select max(version) from (select version from lockstep.kv limit 100000) k";
    private static final String ALL_VERSIONS = "select max(version) from lockstep.kv";
    private static final String SHARED_IDS = "select id from lockstep.partition group by id having count(*) > 1 order by id limit 20";

    private final MigrationSession session;
    private final Schema schema;

    private SequenceCheck(MigrationSession session, Schema schema) {
        this.session = session;
        this.schema = schema;
    }

    /** Checks a migrated schema. Other nodes may be working in it. */
    static void run(DataSource database, Schema schema, OwnObjects own) {
        List<String> shared = MigrationSession.call(database, session -> {
            new SequenceCheck(session, schema).advanceAll(own);
            return session.texts(schema.sql(SHARED_IDS));
        });
        if (!shared.isEmpty()) {
            LOG.log(System.Logger.Level.ERROR, "In the schema " + schema.name() + ", several partitions have each of the ids " + shared
                + ", so their messages are mixed. Save the messages that you need, and delete the queues of these partitions");
        }
    }

    private void advanceAll(OwnObjects own) {
        boolean wasMoved = false;
        for (String table : session.texts(IDENTITIES, schema.quotedName(), own.relations())) {
            String sequence = sequenceOf(table);
            if (session.finds(MAY_ADVANCE, sequence, sequence)) {
                wasMoved |= advance(sequence, "select max(id) from " + table);
            }
        }
        wasMoved |= advance(sequenceOf(schema.sql("lockstep.partition")), schema.sql(DROPPED));
        // versions have no index, so an ordinary start does not read all of them
        String versions = schema.sql("lockstep.kv_version");
        if (advance(versions, schema.sql(SOME_VERSIONS)) || wasMoved) {
            advance(versions, schema.sql(ALL_VERSIONS));
        }
    }

    private String sequenceOf(String table) {
        return session.texts("select pg_get_serial_sequence(?, 'id')", table).getFirst();
    }

    /** Reads the table first: a number that another node takes meanwhile is then in the sequence, too. */
    private boolean advance(String sequence, String highestInUse) {
        String highest = text(highestInUse);
        String next = highest == null ? null : text("select setval(tableoid, " + (Long.parseLong(highest) + GAP) + ") from " + sequence
            + " where last_value + is_called::int <= " + highest);
        if (next != null) {
            LOG.log(System.Logger.Level.WARNING, "The sequence " + sequence + " was behind the number " + highest
                + " that is in use, as after a move by logical replication. It now continues after " + next);
        }
        return next != null;
    }

    private @Nullable String text(String query) {
        List<String> rows = session.texts(query);
        return rows.isEmpty() ? null : rows.getFirst();
    }
}
