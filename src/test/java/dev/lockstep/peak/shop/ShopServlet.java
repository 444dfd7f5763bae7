package dev.lockstep.peak.shop;

import dev.lockstep.step.Expiry;
import dev.lockstep.step.JobStatus;
import dev.lockstep.step.Lockstep;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import jakarta.annotation.Resource;
import jakarta.ejb.EJB;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.Status;
import jakarta.transaction.UserTransaction;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.UUID;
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

    @Override
    protected void doPost(HttpServletRequest request, HttpServletResponse response) throws IOException {
        String id = UUID.randomUUID().toString();
        response.getWriter().print(Round.outcomeOf(() -> {
            transaction.begin();
            try {
                for (String word : request.getParameter("script").split(",")) {
                    run(word, request.getParameter("queue"), id);
                }
            } finally {
                if (transaction.getStatus() != Status.STATUS_NO_TRANSACTION) {
                    transaction.rollback();
                }
            }
        }));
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
            case "fillPool" -> Round.of(queue).fill(database);
            default -> Round.of(queue).call(word, api.ofCaller(word, queue, transaction::commit));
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
