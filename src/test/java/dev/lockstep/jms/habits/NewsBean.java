package dev.lockstep.jms.habits;

import jakarta.ejb.MessageDriven;
import jakarta.jms.MessageListener;

/** Names a topic of the application in the way of GlassFish, without saying that it is one. */
@MessageDriven(mappedName = "java:app/jms/news")
public class NewsBean extends Noting implements MessageListener {
}
