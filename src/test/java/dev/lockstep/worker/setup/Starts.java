package dev.lockstep.worker.setup;

import dev.lockstep.step.Lockstep;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.worker.spi.HandlerContext;
import dev.lockstep.worker.spi.HandlerDeployment;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.MessageHandler;
import dev.lockstep.worker.spi.QueueHandler;
import dev.lockstep.worker.spi.Scheduled;
import io.undertow.servlet.ServletExtension;
import io.undertow.servlet.api.DeploymentInfo;
import jakarta.ejb.EJB;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.servlet.ServletContext;
import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import jakarta.servlet.annotation.WebFilter;
import jakarta.servlet.annotation.WebListener;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServlet;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;

/** The parts of applications that run a migration while they start. {@link HeldStart} decides when and how it ends. */
@NullMarked
public final class Starts {
    static final String QUEUE = "start-jobs";
    static final String SCHEDULE = "start-report";

    private Starts() {
    }

    @SuppressWarnings("BanJNDI")
    public static void migrate() {
        try (Connection connection = InitialContext.<DataSource>doLookup("java:global/jdbc/lockstep").getConnection();
             Statement statement = connection.createStatement()) {
            statement.execute("select 1 / divisor from public.start_migration");
        } catch (SQLException | NamingException e) {
            throw new IllegalStateException("the migration has failed", e);
        }
    }

    @WebListener
    public static class InListener implements ServletContextListener {
        @Override
        public void contextInitialized(ServletContextEvent event) {
            migrate();
        }
    }

    @WebFilter("/*")
    public static class InFilter extends HttpFilter {
        @Override
        public void init() {
            migrate();
        }
    }

    /** Does for one deployment what WildFly's {@code eager-filter-initialization} does for all. */
    public static class EagerFilters implements ServletExtension {
        @Override
        public void handleDeployment(DeploymentInfo deployment, ServletContext context) {
            deployment.setEagerFilterInit(true);
        }
    }

    @WebServlet(urlPatterns = "/migration", loadOnStartup = 1)
    public static class InServlet extends HttpServlet {
        @Override
        public void init() {
            migrate();
        }
    }

    @ApplicationScoped
    public static class Handlers extends HandlerDeployment {
    }

    /** Replaces one handler with the other, and pushes a job for the new group. */
    @ApplicationScoped
    public static class Switching extends HandlerDeployment {
        @EJB(lookup = Lockstep.JNDI_NAME)
        private Lockstep lockstep;

        @Override
        protected void deploy(@Observes @Initialized(ApplicationScoped.class) Object started) throws NamingException {
            super.deploy(started);
            stop(Jobs.class);
            start(Spare.class);
            lockstep.apply(new Step().push(Push.to(QUEUE, "first").partition("switched")));
        }
    }

    public abstract static class Completing implements MessageHandler<Object> {
        @Override
        public HandlerResult onMessage(Object job, HandlerContext context) {
            return HandlerResult.completed();
        }
    }

    @ApplicationScoped
    @QueueHandler(queue = QUEUE)
    @Scheduled(name = SCHEDULE, everySeconds = 86_400)
    public static class Jobs extends Completing {
    }

    @ApplicationScoped
    @QueueHandler(queue = QUEUE, group = "spare", startOnDeployment = false)
    public static class Spare extends Completing {
    }
}
