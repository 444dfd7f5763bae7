package dev.lockstep.jms.team;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDriven;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import javax.sql.DataSource;

/** Notes each text with the provider that has brought it. This package was written for Artemis and XA. */
@MessageDriven(activationConfig = @ActivationConfigProperty(propertyName = "destinationLookup", propertyValue = "java:/jms/queue/orders"))
public class TeamBean implements MessageListener {
    @Resource(lookup = "java:/jdbc/team")
    private DataSource database;

    @Override
    public void onMessage(Message message) {
        try (Connection connection = database.getConnection();
             PreparedStatement insert = connection.prepareStatement("insert into public.team_order values (?, ?)")) {
            insert.setString(1, message.getBody(String.class));
            insert.setString(2, message.getClass().getName().contains("artemis") ? "Artemis" : "Lockstep");
            insert.execute();
        } catch (SQLException | JMSException e) {
            throw new EJBException(e);
        }
    }
}
