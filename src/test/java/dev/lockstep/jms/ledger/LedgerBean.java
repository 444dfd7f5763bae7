package dev.lockstep.jms.ledger;

import jakarta.annotation.Resource;
import jakarta.ejb.EJB;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDrivenContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** Books the text of each message. A slow one calls the service for a second first. Descriptors make beans of it. */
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
            for (int i = 0; i < 20 && text.startsWith("slow"); i++) {
                bookkeeper.check();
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
