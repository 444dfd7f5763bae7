package dev.lockstep.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.lockstep.testing.SqlSession;
import dev.lockstep.testing.TestDatabase;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoredCodeIT {
    private static final String FUNCTION = "create or replace function f() returns void language plpgsql as $$ begin %s; end $$";
    private static final String LEAVES_STATE = StoredCode.WITH_CODE + "select " + StoredCode.LEAVES_STATE;
    private static final TestDatabase DATABASE = TestDatabase.create("stored-code");

    @BeforeEach
    void createHarmlessCode() {
        DATABASE.execute("""
            drop schema public cascade; create schema public;
            create table t (a text default current_setting('a.b', true));
            create view v as table t;
            create policy p on t using (a = current_setting('a.b'));
            """ + FUNCTION.formatted("update t\nset a = 'temperature'"));
    }

    @Test
    void ordinaryCodeLeavesNothing() {
        DATABASE.execute("create extension pgcrypto; create extension pg_stat_statements");
        assertEquals("f", DATABASE.text(LEAVES_STATE));
    }

    @Test
    void theSearchDoesNotWaitForTheTablesOfAnApplication() {
        try (SqlSession migration = SqlSession.open(DATABASE); SqlSession search = SqlSession.open(DATABASE)) {
            migration.run("lock table t, v");
            assertEquals(SqlSession.OK, search.run("set local lock_timeout = '1s'").attempt(LEAVES_STATE + ", " + StoredCode.VERSION));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"SET /* why */ LOCAL a.b = 1", "-- why\nset local a.b = 1", "/**/set local a.b = 1", "null;reset role",
        "if true then set local a.b = 1; end if", "execute 'se' || 't local a.b = 1'", "create /**/ temp table x ()",
        "perform query_to_xml(a, true, true, '') from t", "update pg_settings set setting = 1"})
    void aFunctionIsFoundHoweverItIsWritten(String body) {
        assertFound(FUNCTION.formatted(body));
    }

    @ParameterizedTest
    @ValueSource(strings = {"create extension tablefunc",
        "create function g(text, text, boolean) returns text language internal as 'set_config_by_name'",
        "create function g() returns text return %s", "create or replace view v as select %s as a", "alter policy p on t using (a = %s)",
        "alter table t alter a set default %s", "alter table t add check (a = %s)",
        "create trigger g before update on t for each row when (new.a = %s) execute function suppress_redundant_updates_trigger()",
        "create view w as select query_to_xml('', true, true, '')", "create view w as select * from ts_stat('')",
        "create view w as select query_to_xml_and_xmlschema('', true, true, '')", "create view w as select * from ts_stat('', '')",
        "create view w as select ts_rewrite('a', '')"})
    void soIsOtherCode(String definition) {
        assertFound(definition.replace("%s", "set_config('a.b', '1', true)"));
    }

    @Test
    void anApplicationMayKeepItsFunctionsInTheSchemaOfLockstep() {
        DATABASE.execute("create function refuse_commit() returns int return 1");
        assertFound(FUNCTION.formatted("set local a.b = 1"));
    }

    private static void assertFound(String definition) {
        String version = DATABASE.text("select " + StoredCode.VERSION);
        DATABASE.execute(definition);
        assertNotEquals(version, DATABASE.text("select " + StoredCode.VERSION));
        assertEquals("t", DATABASE.text(LEAVES_STATE));
    }
}
