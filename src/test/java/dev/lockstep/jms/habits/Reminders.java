package dev.lockstep.jms.habits;

import jakarta.annotation.Resource;
import jakarta.ejb.Stateless;
import jakarta.ejb.Timeout;
import jakarta.ejb.Timer;
import jakarta.ejb.TimerConfig;
import jakarta.ejb.TimerService;
import jakarta.inject.Inject;
import jakarta.jms.JMSConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.Queue;

/** Sets persistent timers, and sends a message when one fires. */
@Stateless
public class Reminders {
    private static final int MOST_TIMERS = 100;

    @Resource
    private TimerService timers;

    @Resource(lookup = "jms/habits/inbox")
    private Queue inbox;

    @Inject
    @JMSConnectionFactory("jms/habits/factory")
    private JMSContext jms;

    /** A search makes the store of the timers join the transaction at once, and not only at its commit. */
    public void set(String text) {
        if (text.contains("search") && timers.getTimers().size() > MOST_TIMERS) {
            throw new IllegalStateException("too many reminders");
        }
        timers.createSingleActionTimer(1, new TimerConfig(text, true));
    }

    public void confirm(String text) {
        jms.createProducer().setProperty("habit", "timer").send(inbox, text + " set");
    }

    public void setAndConfirm(String text) {
        set(text);
        confirm(text);
    }

    @Timeout
    public void fire(Timer timer) {
        jms.createProducer().setProperty("habit", "timer").send(inbox, timer.getInfo() + " fired");
    }
}
