package dev.lockstep.jms.shop;

import jakarta.annotation.Resource;
import jakarta.inject.Inject;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSDestinationDefinition;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.UserTransaction;
import java.io.IOException;
import java.math.BigDecimal;

/** Sends and receives in transactions of its own. */
@WebServlet("/*")
@JMSDestinationDefinition(name = "java:app/jms/orders", interfaceName = "jakarta.jms.Queue", destinationName = "shop_orders")
@JMSDestinationDefinition(name = "java:global/jms/news", interfaceName = "jakarta.jms.Topic", destinationName = "shop_news")
public class ShopServlet extends HttpServlet {
    @Resource(lookup = "java:app/jms/orders")
    private Queue orders;

    @Resource
    private ConnectionFactory factory;

    @Resource
    private UserTransaction transaction;

    @Inject
    private JMSContext jms;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        try {
            response.getWriter().print(request.getPathInfo().equals("/ask") ? ask() : forward(request.getPathInfo().equals("/commit")));
        } catch (Exception e) {
            throw new IOException(e);
        }
    }

    private String ask() {
        Queue replies = jms.createTemporaryQueue();
        jms.createProducer().setJMSReplyTo(replies).send(orders, new BigDecimal("1.50"));
        return jms.createConsumer(replies).receiveBody(String.class, 60_000);
    }

    private String forward(boolean commits) throws Exception {
        transaction.begin();
        String text;
        try (Connection connection = factory.createConnection()) {
            Session session = connection.createSession();
            connection.start();
            Message message = session.createConsumer(session.createQueue("shop_in")).receive(60_000);
            text = message.getBody(String.class) + message.getIntProperty("JMSXDeliveryCount");
            session.createProducer(orders).send(session.createTextMessage(text + "-classic"));
        }
        jms.createProducer().send(orders, text + "-injected");
        Recording.sendAndOutlive(jms, "of " + text);
        if (commits) {
            transaction.commit();
        } else {
            transaction.rollback();
        }

        return text;
    }
}
