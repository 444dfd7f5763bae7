package dev.lockstep.client;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.step.StepBody;
import java.time.Instant;
import java.time.ZoneId;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The timing of a recurring job. The server validates the values. */
@NullMarked
public final class Recurrence {
    private final ObjectNode fields;

    private Recurrence(ObjectNode fields) {
        this.fields = fields;
    }

    /** Runs according to a cron expression, such as {@code 30 2 * * MON-FRI}. */
    public static Recurrence cron(String expression, ZoneId zone) {
        return new Recurrence(JsonNodeFactory.instance.objectNode().put("cron", expression).put("timeZone", zone.getId()));
    }

    /** Runs at a fixed interval. */
    public static Recurrence everySeconds(long seconds) {
        return new Recurrence(JsonNodeFactory.instance.objectNode().put("everySeconds", seconds));
    }

    /** Returns a copy with no run before this instant. */
    public Recurrence from(Instant start) {
        return new Recurrence(fields.deepCopy().put("from", start.toString()));
    }

    /** Returns a copy with no run after this instant. */
    public Recurrence until(Instant end) {
        return new Recurrence(fields.deepCopy().put("until", end.toString()));
    }

    /** Returns a copy that skips a run while this group has not settled the previous run's message. An empty name means no group. */
    public Recurrence withoutOverlap(String group) {
        return new Recurrence(fields.deepCopy().put("overlap", false).put("consumerGroup", group));
    }

    /** Returns a copy that catches up on this many missed runs after downtime. The default is one. */
    public Recurrence missed(int runs) {
        return new Recurrence(fields.deepCopy().put("missed", runs));
    }

    /** The server refuses the fields of a message that a schedule cannot have. */
    ObjectNode body(Push message) {
        ObjectNode body = fields.deepCopy().setAll((ObjectNode) StepBody.of(new Step().push(message)).at("/operations/0"));
        return body.without("type");
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Recurrence that && fields.equals(that.fields);
    }

    @Override
    public int hashCode() {
        return fields.hashCode();
    }

    @Override
    public String toString() {
        return fields.toString();
    }
}
