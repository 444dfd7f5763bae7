package dev.lockstep.jms.habits;

import jakarta.ejb.EJB;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConnectionFactoryDefinition;
import jakarta.jms.JMSDestinationDefinition;
import jakarta.jms.JMSException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/** Sets a reminder, sends through the factory that a request names, or tells the provider or the client id of that factory. */
@WebServlet("/*")
@JMSConnectionFactoryDefinition(name = "java:app/jms/defined")
@JMSConnectionFactoryDefinition(name = "java:global/jms/habitsLocal", transactional = false)
@JMSConnectionFactoryDefinition(name = "java:module/jms/identified", clientId = "defined-client", maxPoolSize = 1, minPoolSize = 1)
@JMSDestinationDefinition(name = "java:app/jms/serial", interfaceName = "jakarta.jms.Queue", destinationName = "habits_serial")
@JMSDestinationDefinition(name = "java:app/jms/reminders", interfaceName = "jakarta.jms.Queue", destinationName = "habits_reminders")
@JMSDestinationDefinition(name = "java:app/jms/news", interfaceName = "jakarta.jms.Topic", destinationName = "habits_news")
public class HabitsServlet extends HttpServlet {
    @EJB
    private Sender sender;

    @EJB
    private Reminders reminders;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        if (request.getPathInfo().equals("/remind")) {
            reminders.setAndConfirm(request.getParameter("text"));
            return;
        }
        String factory = request.getParameter("factory");
        try {
            if (request.getParameter("to") != null) {
                sender.send(request.getParameter("habit"), factory, request.getParameter("to"), request.getParameterValues("text"),
                    request.getPathInfo().equals("/commit"));
                return;
            }
            try (Connection connection = InitialContext.<ConnectionFactory>doLookup(factory).createConnection()) {
                response.getWriter().print(request.getPathInfo().equals("/client") ? connection.getClientID()
                    : connection.getMetaData().getJMSProviderName());
            }
        } catch (JMSException | NamingException e) {
            throw new IOException(e);
        }
    }
}
