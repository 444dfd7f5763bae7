package dev.lockstep.platform.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.testing.ClassesOfTheWar;
import dev.lockstep.testing.TestDatabase;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Citus distributes schemas over machines, and refuses some statements that PostgreSQL runs. Lockstep must not need them. These are the
 * statements that the classes contain, after their parts were put together, and PostgreSQL says which functions are volatile.
 */
class PortableStatementsIT {
    private static final Pattern CHANGES_ROWS = Pattern.compile("\\b(update|delete from) lockstep\\.");
    private static final Pattern CALL = Pattern.compile("(\\w+)\\(");

    private static TestDatabase database;
    private static Map<String, String> statements;

    @BeforeAll
    static void read() throws ReflectiveOperationException {
        database = TestDatabase.create("portable-statements");
        new SchemaMigration(database.dataSource(), new Schema(Schema.IN_CODE), "a test's database").run(Duration.ofSeconds(60));
        statements = statementsOfRepositories();
        assertTrue(statements.values().stream().filter(sql -> CHANGES_ROWS.matcher(sql).find()).count() > 50);
    }

    static Map<String, String> statementsOfRepositories() throws ReflectiveOperationException {
        Map<String, String> all = new TreeMap<>();
        for (Field constant : ClassesOfTheWar.all().stream()
                .filter(type -> type.getSimpleName().endsWith("Repository")).flatMap(type -> Stream.of(type.getDeclaredFields()))
                .filter(field -> field.getType() == String.class && Modifier.isStatic(field.getModifiers())).toList()) {
            constant.setAccessible(true);
            all.put(constant.getDeclaringClass().getName() + "." + constant.getName(), (String) constant.get(null));
        }
        return all;
    }

    /** The instant of an update is {@code statement_timestamp()} or a parameter. */
    @Test
    void updatesAndDeletionsCallNoVolatileFunction() {
        Set<String> volatileFunctions = new HashSet<>(database.texts("select proname from pg_proc where provolatile = 'v'"));
        assertEquals(List.of(), statements.entrySet().stream()
            .filter(statement -> CHANGES_ROWS.matcher(statement.getValue()).find())
            .flatMap(statement -> CALL.matcher(statement.getValue()).results().map(call -> call.group(1))
                .filter(volatileFunctions::contains).map(function -> statement.getKey() + " calls " + function)).toList());
    }

    /** Citus computes the time before it sends the statement, and refuses to where that depends on a condition. */
    @Test
    void updatesAndDeletionsDoNotReadTheTimeInACaseOrCoalesce() {
        String untilClosed = "(?:[^()]|\\([^()]*+\\))*?";
        Pattern conditional =
            Pattern.compile("(coalesce\\(" + untilClosed + "|\\bcase\\b(?:(?!\\bend\\b).)*?)statement_timestamp", Pattern.DOTALL);
        assertEquals(List.of(), statements.entrySet().stream()
            .filter(statement -> CHANGES_ROWS.matcher(statement.getValue()).lookingAt() && conditional.matcher(statement.getValue()).find())
            .map(Map.Entry::getKey).toList());
    }

    /** Such a statement is executed in parts, and a row may have moved between them. */
    @Test
    void noStatementThatInsertsFindsRowsByTheirPlace() {
        assertEquals(List.of(), statements.entrySet().stream()
            .filter(statement -> statement.getValue().contains("insert into lockstep.") && statement.getValue().contains(".ctid = "))
            .map(Map.Entry::getKey).toList());
    }

    /** The rows of such a query come from one machine, and the numbers from another. */
    @Test
    void noQueryOfTablesFillsATableThatNumbersItsRows() {
        List<String> numbered = database.texts("""
            select c.relname from pg_attribute a join pg_class c on c.oid = a.attrelid
            where a.attidentity <> '' and c.relnamespace = 'lockstep'::regnamespace""");
        assertEquals(List.of(), statements.entrySet().stream()
            .filter(statement -> numbered.stream().anyMatch(table -> Pattern.compile(
                "insert into lockstep\\." + table + " .*\\bselect\\b.*\\b(from|join) lockstep\\.", Pattern.DOTALL).matcher(statement.getValue()).find()))
            .map(Map.Entry::getKey).toList());
    }

    /** Citus 13.2 sends invalid SQL to the worker if such a statement has a stable function or cast, and no volatile one. */
    @Test
    void aQueryOfTablesThatFillsATableReadsTheTimeFromTheClock() {
        Pattern fills = Pattern.compile("insert into lockstep\\..*\\b(from|join) lockstep\\.", Pattern.DOTALL);
        Pattern stable = Pattern.compile("statement_timestamp\\(|now\\(|interval|::timestamptz|::\\w+\\[]");
        Set<String> volatileFunctions = new HashSet<>(database.texts("select proname from pg_proc where provolatile = 'v'"));
        assertEquals(List.of(), statements.entrySet().stream()
            .filter(statement -> fills.matcher(statement.getValue()).lookingAt() && stable.matcher(statement.getValue()).find())
            .filter(statement -> CALL.matcher(statement.getValue()).results().noneMatch(call -> volatileFunctions.contains(call.group(1))))
            .map(Map.Entry::getKey).toList());
    }

    /**
     * Citus replaces a table that the plan does not read with an empty query, which has no system columns. A statement that is part of
     * another is checked there.
     */
    @Test
    void aStatementWithSystemColumnsUsesAllItsCommonTableExpressions() {
        Pattern query = Pattern.compile("(\\w+) as (?:materialized )?\\(\\s*\\(?select");
        assertEquals(List.of(), statements.entrySet().stream()
            .filter(statement -> Pattern.compile("\\.(xmax|xmin|ctid)\\b").matcher(statement.getValue()).find())
            .filter(statement -> statement.getValue().startsWith("with ") && statements.values().stream()
                .noneMatch(other -> other.length() > statement.getValue().length() && other.contains(statement.getValue())))
            .flatMap(statement -> query.matcher(statement.getValue()).results().map(found -> found.group(1))
                .filter(name -> !Pattern.compile("\\b(from|join|using) " + name + "\\b").matcher(statement.getValue()).find())
                .map(name -> statement.getKey() + " does not use " + name)).toList());
    }

    /** Logical replication copies a schema to another machine. */
    @Test
    void everyTableCanBeReplicated() {
        assertEquals(List.of(), database.texts("""
            select c.relname from pg_class c
            where c.relnamespace = 'lockstep'::regnamespace and c.relkind = 'r' and c.relreplident <> 'f'
              and not exists (select from pg_index i where i.indrelid = c.oid and i.indisprimary)"""));
    }

    @Test
    void noTriggerHasTransitionTables() {
        assertEquals(List.of(), database.texts(
            "select tgname from pg_trigger where tgoldtable is not null or tgnewtable is not null"));
    }
}
