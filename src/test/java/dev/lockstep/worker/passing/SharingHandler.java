package dev.lockstep.worker.passing;

import dev.lockstep.worker.spi.HandlerContext;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.MessageHandler;
import dev.lockstep.worker.spi.QueueHandler;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;

/** Runs each line of a message as SQL: through its context, or through the data source if the line starts with {@link #DIRECT}. */
@ApplicationScoped
@QueueHandler(queue = SharingHandler.QUEUE, messagesPerTransaction = 16)
public class SharingHandler implements MessageHandler<String> {
    public static final String QUEUE = "sharing";
    public static final String DIRECT = "/* data source */ ";

    @Override
    public HandlerResult onMessage(String script, HandlerContext context) throws SQLException, NamingException {
        for (String sql : script.lines().toList()) {
            if (sql.startsWith(DIRECT)) {
                try (Connection connection = InitialContext.<DataSource>doLookup("jdbc/lockstep").getConnection();
                        Statement statement = connection.createStatement()) {
                    statement.execute(sql);
                }
            } else {
                context.execute(sql);
            }
        }
        return HandlerResult.completed();
    }
}
