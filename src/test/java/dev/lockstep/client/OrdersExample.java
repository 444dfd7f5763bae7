package dev.lockstep.client;

import dev.lockstep.client.RemoteLockstep.Consuming;
import dev.lockstep.step.Expiry;
import dev.lockstep.step.KeyOperation;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.step.StepRefusedException;
import dev.lockstep.worker.spi.HandlerResult;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import javax.sql.DataSource;

/** The code of docs/client.md for the application's own transaction, and of docs/keys-and-locks.md. */
final class OrdersExample {
    private OrdersExample() {
    }

    static void place(RemoteLockstep lockstep, DataSource database, long id) throws SQLException {
        try (Connection connection = database.getConnection()) {
            connection.setAutoCommit(false);
            update(connection, "insert into orders (id, payments) values (?, 0)", id);
            lockstep.push(connection, Push.to("placed-orders", id));
            connection.commit();
        }
    }

    static Consuming takePayments(RemoteLockstep lockstep, DataSource database) {
        return lockstep.consume(Subscription.to("placed-orders", "billing").concurrency(4), database, (message, transaction) -> {
            update(transaction.connection(), "update orders set payments = payments + 1 where id = ?", message.as(Long.class));
            return HandlerResult.completed();
        });
    }

    static String book(RemoteLockstep lockstep, String concert, String customer) {
        Step step = new Step()
            .key(KeyOperation.increment("seats", concert, 1, Expiry.NEVER).max(2).required())
            .push(Push.to("tickets", customer));
        try {
            lockstep.apply(step);
            return "booked";
        } catch (StepRefusedException e) {
            if (e.reason() != StepRefusedException.Reason.PRECONDITION_FAILED) {
                throw e;
            }
            return "sold out";
        }
    }

    private static void update(Connection connection, String sql, long id) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            statement.setLong(1, id);
            statement.executeUpdate();
        }
    }
}
