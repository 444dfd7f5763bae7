package dev.lockstep.jms.habits;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJB;
import jakarta.ejb.MessageDriven;
import jakarta.ejb.MessageDrivenContext;
import jakarta.jms.MessageListener;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Writes rows around a persistent timer. The first attempt at a text with "twice" rolls back. */
@MessageDriven(activationConfig = {
    @ActivationConfigProperty(propertyName = "destinationLookup", propertyValue = "java:app/jms/reminders"),
    @ActivationConfigProperty(propertyName = "destinationType", propertyValue = "jakarta.jms.Queue")})
public class ReminderBean extends Noting implements MessageListener {
    private static final Set<String> TRIED = ConcurrentHashMap.newKeySet();

    @EJB
    private Reminders reminders;

    @Resource
    private MessageDrivenContext container;

    @Override
    protected void received(String habit, String text) {
        super.received(habit, text + " before");
        reminders.set(text);
        super.received(habit, text + " after");
        if (text.contains("twice") && TRIED.add(text)) {
            container.setRollbackOnly();
        } else {
            // OpenMQ fails to roll back a transaction of a bean that has sent
            reminders.confirm(text);
        }
    }
}
