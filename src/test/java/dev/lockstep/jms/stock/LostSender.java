package dev.lockstep.jms.stock;

import jakarta.annotation.Resource;
import jakarta.ejb.Stateless;
import jakarta.jms.JMSDestinationDefinition;
import jakarta.jms.Queue;
import jakarta.jms.Topic;

/** Injects a topic that only its former server had, and a queue that it defines. */
@Stateless
@JMSDestinationDefinition(name = "java:app/jms/own", interfaceName = "jakarta.jms.Queue")
public class LostSender {
    @Resource(lookup = "java:/jms/topic/prices")
    Topic prices;

    @Resource(lookup = "java:app/jms/own")
    Queue own;
}
