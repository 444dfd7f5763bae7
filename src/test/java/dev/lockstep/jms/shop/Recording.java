package dev.lockstep.jms.shop;

import jakarta.annotation.Resource;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDrivenContext;
import jakarta.inject.Inject;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;

/** Inserts a row and sends a message. Then it fails if the text says so. This package knows nothing of Lockstep. */
public abstract class Recording {
    @Resource
    private MessageDrivenContext container;

    @Inject
    private JMSContext jms;

    /** Returns when the message has expired. Another one follows it. */
    static void sendAndOutlive(JMSContext jms, String text) throws JMSException {
        Message message = jms.createTextMessage(text);
        jms.createProducer().setTimeToLive(1000).send(jms.createQueue("shop_timed"), message);
        jms.createProducer().send(jms.createQueue("shop_timed"), "behind");
        while (System.currentTimeMillis() <= message.getJMSExpiration()) {
            LockSupport.parkUntil(message.getJMSExpiration() + 1);
        }
    }

    public void onMessage(Message message) {
        try (Connection connection = InitialContext.<DataSource>doLookup("jdbc/lockstep").getConnection();
             PreparedStatement insert = connection.prepareStatement("insert into public.shop_call values (?, ?, ?)")) {
            String text = message.getBody(Object.class).toString();
            insert.setString(1, getClass().getSimpleName().replaceFirst("Bean.*", ""));
            insert.setString(2, text);
            insert.setInt(3, message.getIntProperty("JMSXDeliveryCount"));
            insert.execute();
            if (text.equals("slow")) {
                sendAndOutlive(jms, "of the bean");
                return;
            }
            jms.createProducer().setTimeToLive(text.startsWith("load") ? 0 : 3_600_000)
                .send(Objects.requireNonNullElse(message.getJMSReplyTo(), jms.createQueue("shop_out")), text);
            if (text.equals("poison") || text.endsWith("throw") && !message.getJMSRedelivered()) {
                throw new ArithmeticException("told to fail");
            }
            if (text.equals("rollback") && !message.getJMSRedelivered()) {
                container.setRollbackOnly();
            }
        } catch (SQLException | NamingException | JMSException e) {
            throw new EJBException(e);
        }
    }
}
