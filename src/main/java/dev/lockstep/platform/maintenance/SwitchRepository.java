package dev.lockstep.platform.maintenance;

import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.SqlArray;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Reads and writes the stored positions of the switches. */
@ApplicationScoped
public class SwitchRepository extends PipelineRepository {
    /** An insert replaces the row of the same name, so two nodes must not both find it missing. */
    private static final String TAKE_TURN = "select pg_advisory_xact_lock(hashtext('lockstep'), hashtext('system_switch'))";
    private static final String RESTORE = """
        insert into lockstep.system_switch (name, is_on)
        select a.name, a.is_on::boolean from unnest(?, ?) as a (name, is_on)
        where not exists (select from lockstep.system_switch s where s.name = a.name)
        on conflict (name) do nothing""";

    private record Position(String name, boolean isOn) {
    }

    /** Adds the statement that reads the positions that have a row. They are there once the pipeline has run. */
    Supplier<Map<Switch, Boolean>> read(Pipeline pipeline) {
        Rows<Position> rows = pipeline.query("select name, is_on from lockstep.system_switch",
            row -> new Position(row.getString("name"), row.getBoolean("is_on")));
        return () -> positions(rows.list());
    }

    private static Map<Switch, Boolean> positions(List<Position> rows) {
        Map<String, Boolean> stored = rows.stream().collect(Collectors.toMap(Position::name, Position::isOn));
        Map<Switch, Boolean> positions = new EnumMap<>(Switch.class);
        for (Switch one : Switch.values()) {
            if (stored.containsKey(one.column())) {
                positions.put(one, stored.get(one.column()));
            }
        }
        return positions;
    }

    /** Gives each switch that has no row this position. Returns whether there was any. */
    boolean restore(Map<Switch, Boolean> positions) {
        if (runAlone(this::read).get().size() == positions.size()) {
            return false;
        }
        Pipeline pipeline = new Pipeline();
        pipeline.query(TAKE_TURN, row -> true);
        Rows<Void> inserted = pipeline.update(RESTORE, SqlArray.texts(positions.keySet(), Switch::column),
            SqlArray.texts(positions.values(), String::valueOf));
        run(pipeline);
        return inserted.count() > 0;
    }

    /** Updates the rows in one order, so that two operators cannot block each other. */
    void write(Map<Switch, Boolean> changes) {
        new TreeMap<>(changes).forEach((which, isOn) -> entities
            .createQuery("update SystemSwitch s set s.isOn = :isOn, s.changedAt = instant where s.name = :name and s.isOn <> :isOn")
            .setParameter("isOn", isOn).setParameter("name", which.column()).executeUpdate());
    }
}
