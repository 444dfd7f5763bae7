package dev.lockstep.jms.crowd;

import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/** Writes a row for each message. A text that begins with "hold" then waits for the gate, and "hang" for the end, at its first delivery. */
public class CrowdBean implements MessageListener {
    static final CompletableFuture<Boolean> GATE = new CompletableFuture<>();
    static final CompletableFuture<Boolean> END = new CompletableFuture<>();
    static final AtomicInteger HELD = new AtomicInteger();

    @PersistenceContext
    private EntityManager rows;

    @Override
    public void onMessage(Message message) {
        try {
            String text = message.getBody(String.class);
            int delivery = message.getIntProperty("JMSXDeliveryCount");
            rows.createNativeQuery("insert into public.crowd_call values (?1, ?2)").setParameter(1, text).setParameter(2, delivery)
                .executeUpdate();
            if (text.startsWith("hold")) {
                HELD.incrementAndGet();
                GATE.join();
            } else if (text.startsWith("hang") && delivery == 1) {
                END.join();
            }
        } catch (JMSException e) {
            throw new IllegalStateException(e);
        }
    }
}
