package dev.lockstep.jms.habits;

import jakarta.ejb.MessageDriven;
import jakarta.jms.MessageListener;

/** Names a queue of the server in the way of GlassFish. */
@MessageDriven(mappedName = "jms/habits/mapped")
public class MappedBean extends Noting implements MessageListener {
}
