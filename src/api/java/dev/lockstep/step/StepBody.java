package dev.lockstep.step;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.Base64;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Writes a step in the JSON of the HTTP API. */
@NullMarked
public final class StepBody {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private StepBody() {
    }

    /** The body of {@code POST /api/v1/transaction}. It lacks the tenant and the producer, which the call's token decides. */
    public static ObjectNode of(Step step) {
        ObjectNode body = NODES.objectNode();
        step.operations().forEach(operation -> body.withArray("operations")
            .add(operation instanceof Ack ack ? ack(ack) : push((Push) operation)));
        step.leases().forEach(body.withArray("requiredLeases")::add);
        step.keys().forEach(key -> body.withArray("kv").add(key(key)));
        step.timers().forEach(timer -> body.withArray("timers").add(timer(timer)));
        step.positions().forEach(position -> body.withArray("positions").add(position(position)));
        return body;
    }

    private static ObjectNode ack(Ack ack) {
        ObjectNode node = NODES.objectNode().put("type", "ack").put("transactionId", ack.transactionId())
            .put("partitionId", Long.toString(ack.partitionId())).put("leaseId", ack.leaseId()).put("error", ack.error())
            .put("status", ack.status() == Ack.Status.DEAD_LETTER ? "dlq" : lower(ack.status()));
        ack.offset().ifPresent(offset -> node.put("offset", offset));
        if (ack.delay() != null) {
            node.put("delayMs", ack.delay().toMillis());
        }
        if (ack.isLate()) {
            node.put("late", true);
        }
        if (ack.prefersBackoff()) {
            node.put("preferBackoff", true);
        }
        return ack.consumerGroup().equals(Ack.QUEUE_MODE) ? node : node.put("consumerGroup", ack.consumerGroup());
    }

    private static ObjectNode push(Push push) {
        ObjectNode node = NODES.objectNode().put("type", "push").put("queue", push.queue()).put("partition", push.partition())
            .putRawValue("payload", new RawValue(push.payload().text()));
        if (push.transactionId() != null) {
            node.put("transactionId", push.transactionId());
        }
        headers(node, push.headers());
        if (!push.delay().isZero()) {
            node.put("delayMs", millis(push.delay()).setScale(0, RoundingMode.UP));
        }
        if (push.priority() != Push.DEFAULT_PRIORITY) {
            node.put("priority", push.priority());
        }
        if (push.ttl() != null) {
            node.put("ttlMs", millis(push.ttl()).setScale(0, RoundingMode.DOWN));
        }
        return push.traceId() == null ? node : node.put("traceId", push.traceId().toString());
    }

    private static ObjectNode key(KeyOperation operation) {
        ObjectNode node = NODES.objectNode().put("op", operation.type().wireName());
        if (operation instanceof KeyOperation.SingleKey single) {
            node.put("ns", single.namespace()).put("key", single.key());
        }
        if (operation instanceof KeyOperation.Write write) {
            node.put("required", write.isRequired());
        }
        switch (operation) {
            case KeyOperation.Get _ -> { }
            case KeyOperation.GetMany many -> many.keys().forEach(node.put("ns", many.namespace()).putArray("keys")::add);
            case KeyOperation.Put put ->
                expect(expiry(node, put.expiry()).putRawValue("value", new RawValue(put.value().text())), put.expectedVersion());
            case KeyOperation.PutIfAbsent put -> expiry(node, put.expiry()).putRawValue("value", new RawValue(put.value().text()));
            case KeyOperation.Delete delete -> expect(node, delete.expectedVersion());
            case KeyOperation.Check check -> expect(node, check.expectedVersion());
            case KeyOperation.Increment increment -> {
                expiry(node, increment.expiry()).put("delta", increment.delta());
                number(node, "min", increment.min());
                number(node, "max", increment.max());
            }
            case KeyOperation.GetPrefix _ -> throw new IllegalArgumentException("a step cannot read a page of keys");
        }
        return node;
    }

    private static ObjectNode expiry(ObjectNode node, Expiry expiry) {
        return expiry.ttlSeconds() == null ? node.put("forever", true) : node.put("ttlSeconds", expiry.ttlSeconds());
    }

    private static void expect(ObjectNode node, @Nullable Long version) {
        if (version != null) {
            node.put("expect", version);
        }
    }

    private static void number(ObjectNode node, String name, @Nullable BigDecimal value) {
        if (value != null) {
            node.put(name, value);
        }
    }

    private static ObjectNode timer(Timer timer) {
        ObjectNode node = NODES.objectNode().put("op", lower(timer.type())).put("queue", timer.queue()).put("timerKey", timer.timerKey())
            .put("txn", timer.transactionId());
        if (timer instanceof Timer.Schedule schedule) {
            headers(node, schedule.headers());
            if (schedule.after() != null) {
                node.putRawValue("after", new RawValue(schedule.after().json()));
            }
            node.put("partition", schedule.partition()).put("delayMs", millis(schedule.delay())).put("encrypted", schedule.isEncrypted())
                .put("payload", Base64.getEncoder().encodeToString(schedule.payload()));
        }
        return node;
    }

    private static ObjectNode position(Position position) {
        ObjectNode node = NODES.objectNode().put("queue", position.queue()).put("consumerGroup", position.consumerGroup())
            .put("partition", position.partition()).put("offset", position.offset()).put("metadata", position.metadata());
        return position.subscriptionMode() == null ? node : node.put("subscriptionMode", position.subscriptionMode());
    }

    private static String lower(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }

    /** Sorted, so that a step that is repeated with its key has the same body in every process. */
    private static void headers(ObjectNode node, Map<String, String> headers) {
        if (!headers.isEmpty()) {
            ObjectNode object = node.putObject("headers");
            new TreeMap<>(headers).forEach(object::put);
        }
    }

    private static BigDecimal millis(Duration time) {
        return BigDecimal.valueOf(time.toSeconds()).add(BigDecimal.valueOf(time.toNanosPart(), 9)).movePointRight(3);
    }
}
