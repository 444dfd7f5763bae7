package dev.lockstep.timer;

import dev.lockstep.platform.Names;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.json.JsonBody;
import dev.lockstep.platform.json.JsonValue;
import dev.lockstep.platform.json.JsonValue.Kind;
import dev.lockstep.step.Bundle;
import dev.lockstep.step.Timer.Schedule;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads and checks what a timer waits for. The database's function {@code after_fault} has the same rules. */
@NullMarked
public final class AfterParser {
    /** Any other is refused: with a misspelt group the timer would wait for the wrong consumers. */
    private static final Set<String> FIELDS = Set.of("bundle", "queues", "consumerGroup", "waitForReplay");

    private AfterParser() {
    }

    /** Reads the field {@code after}. The function makes the refusal of what is wrong. */
    static @Nullable Bundle parse(@Nullable JsonValue after, Function<String, Refusal> refusal) {
        if (after == null || after.is(Kind.NULL)) {
            return null;
        }
        if (!after.is(Kind.OBJECT)) {
            throw refusal.apply("after must be an object");
        }
        if (!FIELDS.containsAll(after.fields().keySet())) {
            throw refusal.apply("after has the fields bundle, queues, consumerGroup and waitForReplay, and no other");
        }
        JsonValue group = after.fieldOrNull("consumerGroup");
        JsonValue replay = after.fieldOrNull("waitForReplay");
        if (group != null && !group.is(Kind.STRING)) {
            throw refusal.apply("after: consumerGroup must be a string");
        }
        if (replay != null && !replay.isBoolean()) {
            throw refusal.apply("after: waitForReplay must be a boolean");
        }
        JsonValue queues = after.fieldOrNull("queues");
        if (queues == null || !queues.is(Kind.ARRAY)) {
            throw refusal.apply("after: queues must be an array of names");
        }
        Bundle bundle = bundle(text(after.fieldOrNull("bundle")), queues.elements().stream().map(AfterParser::text).toList(),
            group == null ? null : group.string(), refusal);
        return replay != null && replay.is(Kind.TRUE) ? bundle.waitForReplay() : bundle;
    }

    private static String text(@Nullable JsonValue value) {
        return value == null || !value.is(Kind.STRING) ? "" : value.string();
    }

    /** A bundle of checked names. */
    public static Bundle bundle(String name, List<String> queues, @Nullable String group, Function<String, Refusal> refusal) {
        try {
            return withNamesChecked(new Bundle(name, queues, group, false), refusal);
        } catch (IllegalArgumentException wrong) {
            throw refusal.apply(String.valueOf(wrong.getMessage()));
        }
    }

    private static Bundle withNamesChecked(Bundle bundle, Function<String, Refusal> refusal) {
        String group = Objects.requireNonNullElse(bundle.consumerGroup(), "");
        if (Names.fault(group) != null
            || bundle.queues().stream().anyMatch(queue -> Names.fault(queue) != null || !Names.fit(queue, group))) {
            throw refusal.apply("after: each queue is a name that takes at most " + Names.BUDGET_BYTES + " bytes together with the group");
        }
        return bundle;
    }

    /** Checks a timer as a whole, also that of a Java caller. */
    static Schedule check(Schedule timer, Function<String, Refusal> refusal) {
        Bundle after = timer.after();
        if (after != null) {
            withNamesChecked(after, refusal);
            if (timer.headers().containsKey(Bundle.OUTCOME_HEADER) || timer.headers().containsKey(Bundle.DEAD_HEADER)) {
                throw refusal.apply("the server sets the headers lockstep-outcome and lockstep-dead of a timer with after");
            }
            if (after.name().equals(timer.headers().get(Bundle.HEADER)) && after.queues().contains(timer.queue())) {
                throw refusal.apply("the timer would be a member of the bundle that it waits for");
            }
        }
        return timer;
    }

    /** Reads the column {@code waits_for}. */
    public static Bundle ofStored(String json) {
        return Objects.requireNonNull(parse(JsonBody.parse(json.getBytes(StandardCharsets.UTF_8), 2, ErrorCode.INTERNAL),
            why -> new Refusal(ErrorCode.INTERNAL, why)));
    }
}
