package dev.lockstep.worker.setup;

import com.google.gson.JsonElement;
import dev.lockstep.step.Json;
import dev.lockstep.step.Push;
import dev.lockstep.worker.spi.DeadLettered;
import dev.lockstep.worker.spi.HandlerContext;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.MessageHandler;
import dev.lockstep.worker.spi.QueueHandler;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.json.JsonObject;
import java.net.ConnectException;
import java.util.List;

/** Replies with its payload in the server's JSON-P and in the application's Gson, and with two users. Fails without an address. */
@ApplicationScoped
@QueueHandler(queue = "trees")
public class TreeHandler implements MessageHandler<JsonObject> {
    @DeadLettered
    static class UndeliverableException extends RuntimeException {
        private static final long serialVersionUID = 1;

        UndeliverableException(Throwable cause) {
            super("no reply", cause);
        }
    }

    @Override
    public HandlerResult onMessage(JsonObject order, HandlerContext context) {
        if (!order.containsKey("replyTo")) {
            throw new UndeliverableException(new ConnectException("refused"));
        }
        context.push(Push.to(order.getString("replyTo"),
            List.of(order, Json.of(order).as(JsonElement.class), new Users.Exposed(), new Users.User(),
                Json.of(order).as(Users.Payment.class).cents())));
        return HandlerResult.completed();
    }
}
