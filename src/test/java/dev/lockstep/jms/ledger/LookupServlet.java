package dev.lockstep.jms.ledger;

import jakarta.annotation.Resource;
import jakarta.inject.Inject;
import jakarta.jms.JMSContext;
import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.UserTransaction;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import javax.naming.InitialContext;
import javax.sql.DataSource;

/** Sends a message in one transaction with SQL on a data source that nothing declares. */
@WebServlet("/*")
public class LookupServlet extends HttpServlet {
    @Resource
    private UserTransaction transaction;

    @Inject
    private JMSContext jms;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws ServletException {
        try {
            transaction.begin();
            jms.createProducer().send(jms.createQueue("ledger_out"), "looked up");
            try (Connection connection = InitialContext.<DataSource>doLookup(request.getParameter("source")).getConnection();
                 Statement statement = connection.createStatement()) {
                statement.execute("select 1");
            } catch (SQLException e) {
                transaction.rollback();
                throw e;
            }
            transaction.commit();
        } catch (Exception e) {
            throw new ServletException(e);
        }
    }
}
