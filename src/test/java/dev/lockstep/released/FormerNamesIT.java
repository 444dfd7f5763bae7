package dev.lockstep.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertSame;

import dev.lockstep.testing.LockstepArchive;
import jakarta.annotation.Resource;
import jakarta.transaction.UserTransaction;
import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.zip.ZipFile;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.postgresql.PGConnection;

/** The deprecated names by which applications find the data source, the driver and the libraries. */
@ArquillianTest
class FormerNamesIT {
    @Resource
    private UserTransaction transaction;

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @Test
    void bothNamesOfTheDataSourceShareATransaction() throws Exception {
        transaction.begin();
        try {
            assertEquals(transactionOf("java:/jdbc/lockstep"), transactionOf("java:jboss/datasources/LockstepDS"));
        } finally {
            transaction.rollback();
        }
    }

    @Test
    void bothNamesOfTheDriversModuleGiveTheSameClasses() throws ReflectiveOperationException {
        Object loaded = ClassLoader.getSystemClassLoader().loadClass("org.jboss.modules.Module")
            .getMethod("loadClassFromBootModuleLoader", String.class, String.class)
            .invoke(null, "org.postgresql", PGConnection.class.getName());

        assertSame(PGConnection.class, loaded);
    }

    @Test
    @RunAsClient
    void theClassifiersHaveTheApiAndTheTestKit() throws IOException {
        try (ZipFile classes = jar("classes"); ZipFile testkit = jar("testkit")) {
            assertNotNull(classes.getEntry("dev/lockstep/step/Step.class"));
            assertNotNull(testkit.getEntry("dev/lockstep/testkit/TestedLockstep.class"));
        }
    }

    private static ZipFile jar(String classifier) throws IOException {
        return new ZipFile(System.getProperty("test.war").replaceFirst("\\.war$", "-" + classifier + ".jar"));
    }

    private static long transactionOf(String name) throws NamingException, SQLException {
        try (Connection connection = InitialContext.<DataSource>doLookup(name).getConnection();
             Statement statement = connection.createStatement(); ResultSet row = statement.executeQuery("select txid_current()")) {
            row.next();
            return row.getLong(1);
        }
    }
}
