package dev.lockstep.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SqlEffectTest {
    @ParameterizedTest
    @ValueSource(strings = {"update account\nset balance = 1", "insert into temperature values (1) on conflict do nothing",
        "/* a */ update account /* b */ set balance = 1", "insert into feedback(text) values (?)", "select * from settings"})
    void ordinaryStatementsHaveNone(String sql) {
        assertEquals(SqlEffect.NONE, SqlEffect.of(sql));
    }

    @ParameterizedTest
    @ValueSource(strings = {"SET LOCAL ROLE clerk", "-- why\n /* and\nhow */ set constraints all deferred", "select 1;reset all",
        "select pg_catalog.set_config(?, ?, true)", "create temp table t () on commit drop", "select 1 into temporary t", "notify shop",
        "declare c cursor for select 1", "do $$ begin end $$", "execute prepared_earlier", "update pg_settings set setting = ?",
        "/* a; b */ set local role clerk", "-- a; b\rset local role clerk", "/* a /* nested */ comment */ set local role clerk",
        "select '/*'; set local role clerk", "explain analyze create temp table t as select 1", "select 1 into /**/ temp t",
        "select query_to_xml(?, true, true, '')"})
    void theseEndTheSharedTransaction(String sql) {
        assertEquals(SqlEffect.LEAVES_STATE, SqlEffect.of(sql));
    }

    @ParameterizedTest
    @ValueSource(strings = {"SAVEPOINT a", "/* a /* nested */ comment */ savepoint a", "rollback to a", "select lockstep.push ('q', 1)",
        "select \"lockstep\".\"set_timer\"(?)"})
    void theseNeedTheEarlierPushes(String sql) {
        assertEquals(SqlEffect.DEPENDS_ON_PUSHES, SqlEffect.of(sql));
    }
}
