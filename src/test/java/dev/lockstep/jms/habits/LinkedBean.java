package dev.lockstep.jms.habits;

import jakarta.ejb.MessageDriven;
import jakarta.jms.MessageListener;

/** Has its queue by a {@code message-destination-link}. */
@MessageDriven
public class LinkedBean extends Noting implements MessageListener {
}
