package dev.lockstep.documents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.SqlSession;
import dev.lockstep.testing.TestDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;

/** Checks what the recipes for exports and unique jobs promise, in Spring and in the server. It creates the tables that the page shows. */
public final class JobRecipes implements AutoCloseable {
    private final TestDatabase database = TestDatabase.ofTestServer();

    public JobRecipes() throws IOException {
        Pattern.compile("```sql\n(.*?)```", Pattern.DOTALL).matcher(Files.readString(Path.of("docs/recipes.md"))).results()
            .forEach(table -> database.execute(table.group(1)));
        database.execute("create table outside_work (place serial, subject text, work text, unique (subject, work))");
    }

    public void checkExports(BiConsumer<String, Integer> start, Predicate<String> cancel) throws SQLException {
        String finished = Broker.unique("export");
        String cancelled = Broker.unique("export");
        start.accept(finished, 3);
        try (SqlSession slowPage = holdUp(cancelled, "2")) {
            start.accept(cancelled, 9);
            database.awaitWaiting(slowPage.connection(), "");
            assertEquals("open 2", export(cancelled));
            assertTrue(cancel.test(cancelled));
        }
        awaitSettled("customer-exports");

        assertFalse(cancel.test(finished));
        assertEquals(List.of("finished 3 /files/" + finished, "cancelled 2"), List.of(export(finished), export(cancelled)));
        assertEquals(List.of("0", "1", "2"), work(cancelled));
    }

    public void checkUniqueJobs(BiConsumer<String, String> rename) throws SQLException {
        String product = Broker.unique("product");
        database.execute("insert into product (id) values (?)", product);
        try (SqlSession slowIndex = holdUp(product, "first")) {
            rename.accept(product, "first");
            database.awaitWaiting(slowIndex.connection(), "");
            List.of("second", "third", "last").forEach(name -> rename.accept(product, name));
        }
        awaitSettled("reindex");
        rename.accept(product, "later");
        awaitSettled("reindex");

        assertEquals(List.of("first", "last", "later"), work(product));
    }

    private static SqlSession holdUp(String subject, String work) {
        return SqlSession.open().run("insert into outside_work (subject, work) values (?, ?)", subject, work);
    }

    private void awaitSettled(String queue) {
        SqlSession.awaitMoved(database, queue);
        Http lockstep = Http.ofTestServer();
        Awaitility.await().atMost(Duration.ofMinutes(1))
            .until(() -> lockstep.get("/api/v1/resources/queues/" + queue + "/depth").json().get("pending").asInt() == 0);
        assertEquals(0, lockstep.get("/api/v1/dlq?queue=" + queue).json().get("messages").size());
    }

    private String export(String id) {
        return database.text("select concat_ws(' ', state, done, result) from export where id = ?", id);
    }

    private List<String> work(String subject) {
        return database.texts("select work from outside_work where subject = ? order by place", subject);
    }

    @Override
    public void close() {
        database.execute("drop table export, product, outside_work");
    }
}
