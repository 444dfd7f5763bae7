package dev.lockstep.host.app;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Named;
import jakarta.mail.MailSessionDefinition;
import jakarta.mail.Session;
import org.jspecify.annotations.NullMarked;

/** The bean of a Faces page. It has a mail session, and sends nothing. */
@NullMarked
@Named
@ApplicationScoped
@MailSessionDefinition(name = "java:app/mail/office", host = "mail.example", properties = "mail.host=mail.example")
public class Office {
    @Resource(lookup = "java:app/mail/office")
    private Session mail;

    public String getMailHost() {
        return mail.getProperty("mail.host");
    }
}
