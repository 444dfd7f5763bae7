package dev.lockstep.worker.setup;

import dev.lockstep.worker.spi.HandlerContext;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.Message;
import dev.lockstep.worker.spi.MessageHandler;
import dev.lockstep.worker.spi.QueueHandler;
import dev.lockstep.worker.spi.Retry;
import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;

/** Uses a second data source without XA in the transaction of its message. */
@ApplicationScoped
@QueueHandler(queue = "second-source", retry = @Retry(delayMillis = 0))
public class SecondSourceHandler implements MessageHandler<Message> {
    @Resource(lookup = "java:app/second")
    private DataSource second;

    @Override
    public HandlerResult onMessage(Message message, HandlerContext context) throws SQLException {
        try (Connection connection = second.getConnection(); Statement statement = connection.createStatement()) {
            statement.execute("select 1");
        }
        return HandlerResult.completed();
    }
}
