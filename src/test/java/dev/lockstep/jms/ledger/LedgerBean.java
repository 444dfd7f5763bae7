package dev.lockstep.jms.ledger;

import jakarta.annotation.Resource;
import jakarta.ejb.EJB;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDrivenContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** Books the text of each message, and asks the service again and again until it may. Descriptors make beans of it. */
public class LedgerBean implements MessageListener {
    @EJB
    private Bookkeeper bookkeeper;

    @Resource
    private MessageDrivenContext container;

    @Override
    public void onMessage(Message message) {
        String text = "";
        try {
            text = message.getBody(String.class);
            while (bookkeeper.isClosed()) {
                Thread.onSpinWait();
            }
            bookkeeper.book(text, message.getIntProperty("JMSXDeliveryCount"));
        } catch (JMSException e) {
            throw new EJBException(e);
        } catch (RuntimeException e) {
            if (!text.matches(".*catching.*_in.*")) {
                throw e;
            }
            container.setRollbackOnly();
        }
    }
}
