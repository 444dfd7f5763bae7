package dev.lockstep.jms;

import jakarta.annotation.PreDestroy;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJB;
import jakarta.ejb.MessageDriven;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;

/** An application whose message-driven bean needs a singleton. Payara stops that first, and a lock on a table can hold it there. */
public final class SlowStop {
    static final String QUEUE = "stop-jobs";

    private SlowStop() {
    }

    @SuppressWarnings("BanJNDI")
    public static void execute(String sql) {
        try (Connection connection = InitialContext.<DataSource>doLookup("java:global/jdbc/lockstep").getConnection();
             Statement statement = connection.createStatement()) {
            statement.execute(sql);
        } catch (SQLException | NamingException e) {
            throw new IllegalStateException(e);
        }
    }

    @Startup
    @Singleton
    public static class Books {
        public void book() {
            throw new IllegalStateException("the books are closed");
        }

        @PreDestroy
        void close() {
            execute("select from public.stop_books");
        }
    }

    @MessageDriven(activationConfig = @ActivationConfigProperty(propertyName = "destination", propertyValue = QUEUE))
    public static class Booking implements MessageListener {
        @EJB
        private Books books;

        /** After a failure, the next delivery needs a new bean. */
        public Booking() {
            execute("select nextval('public.stop_calls')");
        }

        @Override
        public void onMessage(Message job) {
            books.book();
        }
    }
}
