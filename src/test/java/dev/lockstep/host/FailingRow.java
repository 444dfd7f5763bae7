package dev.lockstep.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/** An application that shows PostgreSQL's error for a row that violates a constraint, on Lockstep's data source. */
public final class FailingRow {
    private static final String PAGE = """
        <%@ page session="false" %><%
        javax.sql.DataSource database = (javax.sql.DataSource) new javax.naming.InitialContext().lookup("java:global/jdbc/lockstep");
        try (java.sql.Connection connection = database.getConnection(); java.sql.Statement statement = connection.createStatement()) {
            statement.execute("create temp table patient (name text check (name = '')); insert into patient values ('Lovelace')");
        } catch (java.sql.SQLException e) {
            out.print(e.getMessage());
        }
        %>""";

    private FailingRow() {}

    public static WebArchive application() {
        return WebApplications.war("failing-row").add(new StringAsset(PAGE), "index.jsp");
    }

    public static void assertQuoted(boolean expected, Visitor visitor) throws IOException {
        String error = visitor.get("/failing-row/index.jsp");
        assertTrue(error.contains("violates check constraint"), error);
        assertEquals(expected, error.contains("Lovelace"), error);
    }
}
