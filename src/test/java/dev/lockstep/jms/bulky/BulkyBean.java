package dev.lockstep.jms.bulky;

import jakarta.annotation.Resource;
import jakarta.ejb.EJBException;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import javax.sql.DataSource;

/** Writes a row with the length of each text. */
public class BulkyBean implements MessageListener {
    @Resource(lookup = "java:/jdbc/lockstep")
    private DataSource rows;

    @Override
    public void onMessage(Message message) {
        try (Connection connection = rows.getConnection();
             PreparedStatement insert = connection.prepareStatement("insert into public.bulky_call values (?, ?)")) {
            insert.setInt(1, message.getBody(String.class).length());
            insert.setInt(2, message.getIntProperty("JMSXDeliveryCount"));
            insert.executeUpdate();
        } catch (JMSException | SQLException e) {
            throw new EJBException(e);
        }
    }
}
