package dev.lockstep.platform.database;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A prepared statement fails once its result has other columns. So a migration that adds one must not change any result. */
class ResultColumnsTest {
    @Test
    void noStatementReturnsAllColumnsOfATable() throws ReflectiveOperationException {
        Map<String, String> all = PortableStatementsIT.statementsOfRepositories();

        assertEquals(List.of(), all.entrySet().stream()
            .filter(one -> !one.getValue().startsWith("(") && !ResultColumns.followAllOf(one.getValue()).isEmpty())
            .filter(one -> all.values().stream().noneMatch(other -> !other.equals(one.getValue()) && other.contains(one.getValue())))
            .map(one -> one.getKey() + " " + ResultColumns.followAllOf(one.getValue())).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "select * from lockstep.t",
        "delete from lockstep.t where id = ? returning *",
        "select 1, b.* from x a cross join lateral (select k.* from lockstep.t k offset 0) b",
        "with a as materialized (select * from lockstep.t) select *, 1 from a",
        "select 1 union all (select * from lockstep.t)"})
    void findsAStarThatReachesTheResult(String sql) {
        assertEquals(Set.of("lockstep.t"), ResultColumns.followAllOf(sql));
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "select a.id, count(*), 2 * 3 from (select * from lockstep.t) a",
        "select b.* from lockstep.t a join (select id from lockstep.t) b on true",
        "insert into lockstep.t (id) select * from unnest(?)",
        "select * from lockstep.f(1)"})
    void allowsOtherStars(String sql) {
        assertEquals(Set.of(), ResultColumns.followAllOf(sql));
    }
}
