package dev.lockstep.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.worker.bank.Debit;
import jakarta.persistence.SharedCacheMode;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.postgresql.xa.PGXADataSource;

/** The application {@code worker.bank}, deployed beside Lockstep with a shared cache and an XA data source of its own. */
public final class Bank {
    private static final String UNIT = """
        <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
          <persistence-unit name="bank" transaction-type="JTA">
            <jta-data-source>jdbc/lockstep</jta-data-source>
            <shared-cache-mode>%s</shared-cache-mode>
          </persistence-unit>
        </persistence>""";
    private static final String WEB = """
        <web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0">
          <data-source>
            <name>%s</name>
            <class-name>%s</class-name>
            <server-name>localhost</server-name>
            <port-number>%d</port-number>
            <database-name>%s</database-name>
            <user>postgres</user>
            <password>%s</password>
          </data-source>
        </web-app>""";
    private static final String MANIFEST = "Manifest-Version: 1.0\nDependencies: deployment.lockstep.war, dev.lockstep.postgresql\n";

    private final Http http;
    private final TestDatabase database;

    Bank() {
        this(Integer.parseInt(System.getenv("LOCKSTEP_PORT")), TestDatabase.ofTestServer());
    }

    Bank(int port, TestDatabase database) {
        this.http = Http.to(port);
        this.database = database;
        database.execute("""
            create table if not exists bank_account (name text primary key, balance bigint not null);
            create table if not exists bank_entry (id bigserial, account text, debit text);
            create table if not exists bank_fee (account text, debit text);
            create table if not exists bank_copy (debit text)""");
    }

    static WebArchive archive() {
        return archive(TestDatabase.ofTestServer(), SharedCacheMode.ENABLE_SELECTIVE);
    }

    /** Several nodes must do without the cache, because each has its own. */
    public static WebArchive archive(TestDatabase database, SharedCacheMode cache) {
        return withXaDataSource("bank.war", database).addPackage(Debit.class.getPackage())
            .addAsResource(new StringAsset(UNIT.formatted(cache)), "META-INF/persistence.xml");
    }

    /** An empty application with the data source {@code java:app/jdbc/copies}, which the test server accepts. */
    static WebArchive withXaDataSource(String name, TestDatabase database) {
        return withXaDataSource(name, "java:app/jdbc/copies", database);
    }

    public static WebArchive withXaDataSource(String name, String source, TestDatabase database) {
        return ShrinkWrap.create(WebArchive.class, name).addAsManifestResource(new StringAsset(MANIFEST), "MANIFEST.MF")
            .setWebXML(new StringAsset(WEB.formatted(source, PGXADataSource.class.getName(), database.port(), database.name(),
                database.password())));
    }

    /** Opens an account, and returns its name. */
    String open(long balance) {
        String account = Broker.unique("account");
        database.execute("insert into bank_account values (?, ?)", account, balance);
        return account;
    }

    Http.Response call(String what, Object subject) {
        return http.post("/bank/" + what, subject);
    }

    String ask(String what, String subject) {
        Http.Response response = call(what, subject);
        assertEquals(200, response.status(), response.text());
        return response.text();
    }

    /** The database and the application must agree. */
    void assertBalance(long expected, String account) {
        assertEquals(expected, database.number("select balance from bank_account where name = ?", account), "in the database");
        assertEquals(Long.toString(expected), ask("balance", account).split(" ")[0], "in the application");
    }
}
