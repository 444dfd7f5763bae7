package dev.lockstep.peak.shop;

import dev.lockstep.step.Expiry;
import dev.lockstep.step.JobStatus;
import dev.lockstep.step.Lockstep;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import jakarta.annotation.Resource;
import jakarta.ejb.EJB;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.UserTransaction;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import javax.naming.InitialContext;
import javax.sql.DataSource;

/** Runs the words of a script in a JTA transaction, and rolls back unless one is {@code commit}. Answers "ok" or the failure. */
@WebServlet("/run")
public class ShopServlet extends HttpServlet {
    @PersistenceContext
    private EntityManager entities;
    @Resource(lookup = "java:global/jdbc/lockstep")
    private DataSource database;
    @Resource
    private UserTransaction transaction;
    @EJB(lookup = Lockstep.JNDI_NAME)
    private Lockstep lockstep;
    @Inject
    private ApiCalls api;
    @Inject
    private Event<Object> events;
    @Resource
    private TransactionSynchronizationRegistry registry;

    @Override
    protected void doPost(HttpServletRequest request, HttpServletResponse response) throws IOException {
        String id = UUID.randomUUID().toString();
        List<String> outcomes = new ArrayList<>();
        outcomes.add(Round.outcomeOf(() -> {
            transaction.begin();
            try {
                for (String word : request.getParameter("script").split(",")) {
                    run(word, request.getParameter("queue"), id, outcomes);
                }
            } finally {
                if (transaction.getStatus() != Status.STATUS_NO_TRANSACTION) {
                    transaction.rollback();
                }
            }
        }));
        response.getWriter().print(outcomes.stream().filter(outcome -> !outcome.equals("ok")).findFirst().orElse("ok"));
    }

    /** A word such as {@code onSuccess:apply} says when its rest runs. */
    private void run(String word, String queue, String id, List<String> outcomes) throws Exception {
        String[] parts = word.split(":", 2);
        Runnable rest = () -> outcomes.add(Round.outcomeOf(() -> run(parts[1], queue, id, outcomes)));
        switch (parts[0]) {
            case "onSuccess" -> events.fire(new Observers.OnSuccess(rest));
            case "onFailure" -> events.fire(new Observers.OnFailure(rest));
            case "interposed" -> registry.registerInterposedSynchronization(new Afterwards(rest));
            case "timedOut" -> runTimedOut(rest);
            default -> run(word, queue, id);
        }
    }

    private void run(String word, String queue, String id) throws Exception {
        Step step = new Step().push(Push.to(queue, id).partition("p").transactionId(id));
        switch (word) {
            case "persist" -> entities.persist(new Sale(id, queue));
            case "flush" -> entities.flush();
            case "insert" -> insert(queue, id);
            case "work" -> Thread.sleep(150);
            case "mark" -> lockstep.apply(new Step().once(queue, id, Expiry.NEVER));
            case "apply" -> lockstep.apply(step);
            case "applyAtCommit" -> lockstep.applyAtCommit(step);
            case "commit" -> transaction.commit();
            case "status" -> {
                if (lockstep.jobs().status(queue, "p", id).state() == JobStatus.State.ABSENT) {
                    throw new IllegalStateException("the job is absent");
                }
            }
            case "otherStatus" -> lockstep.jobs().status(queue, "p", "other");
            case "fillPool" -> Round.of(queue).fill(database);
            default -> Round.of(queue).call(word, api.ofCaller(word, queue, transaction::commit));
        }
    }

    /** Runs the action in a new transaction, once that has timed out. */
    @SuppressWarnings("BanJNDI")
    private static void runTimedOut(Runnable action) throws Exception {
        boolean onPayara = System.getProperty("jboss.home.dir") == null;
        TransactionManager manager = InitialContext.doLookup((onPayara ? "java:appserver" : "java:jboss") + "/TransactionManager");
        Transaction outer = manager.suspend();
        manager.setTransactionTimeout(1);
        manager.begin();
        manager.setTransactionTimeout(0);
        try {
            while (manager.getStatus() != (onPayara ? Status.STATUS_MARKED_ROLLBACK : Status.STATUS_ROLLEDBACK)) {
                Thread.sleep(20);
            }
            action.run();
        } finally {
            manager.rollback();
            if (outer != null) {
                manager.resume(outer);
            }
        }
    }

    private record Afterwards(Runnable action) implements Synchronization {
        @Override
        public void beforeCompletion() {
            // only the completion matters
        }

        @Override
        public void afterCompletion(int status) {
            action.run();
        }
    }

    private void insert(String queue, String id) throws SQLException {
        try (Connection connection = database.getConnection();
             PreparedStatement statement = connection.prepareStatement("insert into public.peak_sale values (?, ?)")) {
            statement.setString(1, id);
            statement.setString(2, queue);
            statement.execute();
        }
    }

    /** The calls of a round, with a line for each. */
    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        response.getWriter().print(Round.of(request.getParameter("queue")).report());
    }
}
