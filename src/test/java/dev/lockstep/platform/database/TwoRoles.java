package dev.lockstep.platform.database;

import dev.lockstep.testing.TestDatabase;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.NullMarked;

/** A database with an empty schema, its owner, and a role for nodes. Neither role can create anything outside the schema. */
@NullMarked
record TwoRoles(TestDatabase database, String owner, String node) {
    static final String PASSWORD = "secret";

    static TwoRoles create(String name, String node) {
        TwoRoles roles = new TwoRoles(TestDatabase.create(name), name + "_owner", node);
        roles.database.execute("""
            drop role if exists %2$s, %3$s;
            set scram_iterations = 1;
            create role %2$s login password '%4$s';
            create role %3$s login password '%4$s';
            revoke temporary on database %1$s from public;
            alter default privileges for role %2$s revoke execute on functions from public;
            create schema lockstep authorization %2$s""".formatted(name, roles.owner, roles.quotedNode(), PASSWORD));
        return roles;
    }

    String quotedNode() {
        return '"' + node.replace("\"", "\"\"") + '"';
    }

    TestDatabase asOwner() {
        return as(owner);
    }

    TestDatabase asNode() {
        return as(node);
    }

    private TestDatabase as(String user) {
        return TestDatabase.at(database.url() + "?user=" + URLEncoder.encode(user, StandardCharsets.UTF_8) + "&password=" + PASSWORD);
    }

    /** From now on, {@link #attemptedDdl} counts each DDL, grant and revoke, even one that fails. */
    void watchDdl() {
        database.execute("""
            create sequence public.ddl;
            create function public.count_ddl() returns event_trigger language plpgsql security definer
                as $$ begin perform nextval('public.ddl') where session_user <> 'postgres'; end $$;
            create event trigger count_ddl on ddl_command_start execute function public.count_ddl()""");
    }

    long attemptedDdl() {
        return database.number("select last_value * is_called::int from public.ddl");
    }
}
