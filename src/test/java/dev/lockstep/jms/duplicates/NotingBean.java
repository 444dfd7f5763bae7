package dev.lockstep.jms.duplicates;

import jakarta.ejb.EJBException;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.jms.Queue;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** Notes its deliveries by queue, and fails at the first one of {@link #FAILING}. */
public class NotingBean implements MessageListener {
    public static final int FAILING = 150;

    private static final Map<String, List<String>> DELIVERIES = new ConcurrentHashMap<>();

    /** Answers with the deliveries of a queue. */
    @WebServlet("/deliveries")
    public static class Deliveries extends HttpServlet {
        private static final long serialVersionUID = 1;

        @Override
        protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
            response.getWriter().print(DELIVERIES.getOrDefault(request.getParameter("queue"), List.of()));
        }
    }

    @Override
    public void onMessage(Message message) {
        try {
            String delivery = message.getBody(String.class) + ":" + message.getIntProperty("JMSXDeliveryCount");
            DELIVERIES.computeIfAbsent(((Queue) message.getJMSDestination()).getQueueName(), any -> new CopyOnWriteArrayList<>())
                .add(delivery);
            if (delivery.equals(FAILING + ":1")) {
                throw new EJBException("the bean fails");
            }
        } catch (JMSException e) {
            throw new EJBException(e);
        }
    }
}
