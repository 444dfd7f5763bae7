package dev.lockstep.jms.team;

import jakarta.annotation.Resource;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.Queue;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

/** Sends its path through a factory with a JNDI name of the team's own. */
@WebServlet("/*")
public class TeamServlet extends HttpServlet {
    @Resource(lookup = "java:/jms/team")
    private ConnectionFactory factory;

    @Resource(lookup = "java:/jms/queue/orders")
    private Queue orders;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) {
        try (JMSContext jms = factory.createContext()) {
            jms.createProducer().send(orders, request.getPathInfo().substring(1));
        }
    }
}
