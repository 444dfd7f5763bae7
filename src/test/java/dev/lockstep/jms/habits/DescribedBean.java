package dev.lockstep.jms.habits;

import jakarta.ejb.MessageDriven;
import jakarta.jms.MessageListener;

/** Has its queue only in the descriptor of the server. */
@MessageDriven
public class DescribedBean extends Noting implements MessageListener {
}
