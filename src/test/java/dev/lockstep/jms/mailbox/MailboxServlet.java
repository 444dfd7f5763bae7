package dev.lockstep.jms.mailbox;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.Queue;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.Serializable;
import org.jspecify.annotations.NullMarked;

/** Sends to {@link MailboxBean}, or tells what that has received. */
@NullMarked
@Dependent
@WebServlet("/*")
public class MailboxServlet extends HttpServlet {
    /** Of a class that the server allows. */
    public record Letter() implements Serializable {}

    private record Parcel() implements Serializable {}

    @Inject
    private JMSContext jms;

    @Resource(lookup = "java:/JmsXA")
    private ConnectionFactory factory;

    @Resource(lookup = "java:app/jms/mailbox")
    private Queue mailbox;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        if (request.getPathInfo().equals("/send")) {
            jms.createProducer().send(mailbox, "text");
            try (JMSContext own = factory.createContext()) {
                own.createProducer().send(mailbox, new Letter()).send(mailbox, new Parcel());
            }
        }
        response.getWriter().print(MailboxBean.RECEIVED);
    }
}
