package dev.lockstep.worker.setup;

import dev.lockstep.step.Lockstep;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.step.StepFailedException;
import dev.lockstep.step.StepRefusedException;
import dev.lockstep.step.StepResult;
import jakarta.annotation.Priority;
import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.context.SessionScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Alternative;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.inject.Inject;
import jakarta.inject.Qualifier;
import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.Status;
import jakarta.transaction.UserTransaction;
import java.io.IOException;
import java.io.Serializable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.stream.Collectors;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.ClassAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/** The parts of applications that inject {@link Lockstep}, or have beans of that type. */
public final class Injections {
    private Injections() {
    }

    /** An application with {@link Beans} and these parts. {@code addClass} would add all the other parts with this class. */
    public static WebArchive war(String name, Class<?>... parts) {
        WebArchive war = ShrinkWrap.create(WebArchive.class, name);
        add(war, Injections.class, Beans.class, Subtype.class, Europe.class);
        add(war, parts);
        return war;
    }

    private static void add(WebArchive war, Class<?>... classes) {
        for (Class<?> type : classes) {
            war.add(new ClassAsset(type), "WEB-INF/classes/" + type.getName().replace('.', '/') + ".class");
        }
    }

    /** Lists the classes that declare a bean of the type. */
    @WebServlet("/beans")
    public static class Beans extends HttpServlet {
        @Inject
        private BeanManager beans;

        @Override
        protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
            response.getWriter().print(beans.getBeans(Lockstep.class, Any.Literal.INSTANCE).stream()
                .map(bean -> bean.getBeanClass().getSimpleName()).sorted().collect(Collectors.joining(" ")));
        }
    }

    /** Pushes its parameter {@code id} in a transaction, and tells what became of it. */
    @WebServlet("/push")
    public static class Sender extends HttpServlet {
        @Inject
        private Lockstep lockstep;
        @Resource
        private UserTransaction transaction;

        @Override
        protected void doGet(HttpServletRequest request, HttpServletResponse response) throws ServletException {
            try {
                transaction.begin();
                response.getWriter().print(push(request) + (transaction.getStatus() == Status.STATUS_ACTIVE ? "" : ", rollback only"));
                if (transaction.getStatus() == Status.STATUS_ACTIVE && request.getParameter("undo") == null) {
                    transaction.commit();
                } else {
                    transaction.rollback();
                }
            } catch (Exception e) {
                throw new ServletException(e);
            }
        }

        private String push(HttpServletRequest request) {
            String id = request.getParameter("id");
            try {
                lockstep.apply(new Step().push(Push.to(request.getParameter("queue"), id).transactionId(id)));
                return "applied";
            } catch (StepRefusedException e) {
                return e.reason().name();
            } catch (StepFailedException e) {
                return e.code();
            }
        }
    }

    /** The server rejects this bean unless the injected bean can be passivated. */
    @SessionScoped
    public static class Cart implements Serializable {
        @Inject
        Lockstep lockstep;
    }

    @ApplicationScoped
    public static class User {
        @Inject
        Lockstep lockstep;
    }

    @ApplicationScoped
    public static class Asker {
        @Inject
        Instance<Lockstep> maybe;
    }

    /** Extends {@link Lockstep}, as {@code LockstepClient} does. */
    public interface Subtype extends Lockstep {
    }

    @ApplicationScoped
    public static class Producer {
        @Produces
        Subtype lockstep() {
            return step -> null;
        }
    }

    @Qualifier
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Europe {
    }

    @ApplicationScoped
    public static class QualifiedProducer {
        @Produces
        @Europe
        Lockstep lockstep() {
            return step -> null;
        }
    }

    @Dependent
    @Alternative
    public static class DisabledFake implements Lockstep {
        @Override
        public StepResult apply(Step step) {
            return null;
        }
    }

    @Dependent
    @Alternative
    @Priority(1)
    public static class Fake implements Lockstep {
        @Override
        public StepResult apply(Step step) {
            return null;
        }
    }

    public static class OwnExtension implements Extension {
        void add(@Observes AfterBeanDiscovery discovery) {
            discovery.<Lockstep>addBean().beanClass(OwnExtension.class).types(Lockstep.class, Object.class)
                .createWith(creation -> step -> null);
        }
    }
}
