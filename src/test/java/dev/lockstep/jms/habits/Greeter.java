package dev.lockstep.jms.habits;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.Resource;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.inject.Inject;
import jakarta.jms.JMSConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.Queue;

/** Sends while the application starts. */
@Singleton
@Startup
public class Greeter {
    @Resource(lookup = "jms/habits/inbox")
    private Queue inbox;

    @Inject
    @JMSConnectionFactory("jms/habits/factory")
    private JMSContext jms;

    @PostConstruct
    void greet() {
        jms.createProducer().setProperty("habit", "startup").send(inbox, "started");
    }
}
