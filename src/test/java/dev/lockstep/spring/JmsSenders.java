package dev.lockstep.spring;

import jakarta.jms.ConnectionFactory;
import jakarta.jms.Destination;
import jakarta.jms.Session;
import java.lang.reflect.Method;
import org.springframework.context.ApplicationContext;
import org.springframework.core.SpringVersion;
import org.springframework.jms.connection.CachingConnectionFactory;
import org.springframework.jms.connection.DelegatingConnectionFactory;
import org.springframework.jms.core.JmsMessagingTemplate;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** The ways in which a {@link Program} sends with JMS. */
final class JmsSenders {
    private static final String CLIENT = "org.springframework.jms.core.JmsClient";

    private final ApplicationContext context;
    private final String queue;
    private final JmsTemplate transacted;
    private final JmsTemplate apart;
    private final Destination temporary;

    JmsSenders(ApplicationContext context, String queue) {
        this.context = context;
        this.queue = queue;
        ConnectionFactory factory = context.getBean(ConnectionFactory.class);
        this.transacted = new JmsTemplate(new CachingConnectionFactory(factory));
        transacted.setSessionTransacted(true);
        // Spring finds the thread's session by its factory
        DelegatingConnectionFactory other = new DelegatingConnectionFactory();
        other.setTargetConnectionFactory(factory);
        this.apart = new JmsTemplate(other);
        apart.setReceiveTimeout(60_000);
        this.temporary = apart.execute(Session::createTemporaryQueue);
    }

    void send(Program.Sender sender, String text) {
        if (sender == Program.Sender.JMS_CLIENT) {
            sendWithClient(text);
        } else if (sender == Program.Sender.JMS_WITH_REPLY_TO) {
            apart.convertAndSend(queue, text, request -> {
                request.setJMSReplyTo(temporary);
                return request;
            });
        } else {
            (sender == Program.Sender.JMS_TRANSACTED ? transacted : context.getBean(JmsTemplate.class)).convertAndSend(queue, text);
        }
    }

    void sendInOwnSession(String text) {
        apart.convertAndSend(queue, text);
    }

    /** Returns whether a reply has come. */
    boolean ask(String text) {
        return apart.sendAndReceive(context.getEnvironment().getProperty("requests"), session -> session.createTextMessage(text)) != null;
    }

    /** Spring 6 has only the template that {@code JmsClient} is built on. */
    private void sendWithClient(String text) {
        if (SpringVersion.getVersion().startsWith("6.")) {
            context.getBean(JmsMessagingTemplate.class).convertAndSend(queue, text);
            return;
        }
        Class<?> client = ClassUtils.resolveClassName(CLIENT, null);
        Method destination = ClassUtils.getMethod(client, "destination", String.class);
        ReflectionUtils.invokeMethod(ClassUtils.getMethod(destination.getReturnType(), "send", Object.class),
            ReflectionUtils.invokeMethod(destination, context.getBean(client), queue), text);
    }
}
