package dev.lockstep.filter;

import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** A filter whose conditions must all hold. */
@NullMarked
public final class Where implements MessageFilter {
    private final List<FieldCondition> conditions;

    Where(List<FieldCondition> conditions) {
        this.conditions = List.copyOf(conditions);
    }

    List<FieldCondition> conditions() {
        return conditions;
    }

    @Override
    public boolean matches(MessageFilter.Subject message) {
        return conditions.stream().allMatch(condition -> condition.holds(message));
    }

    @Override
    public boolean readsPayload() {
        return conditions.stream().anyMatch(FieldCondition::readsPayload);
    }

    /** Why a group would not get the messages that this filter seems to name; empty if it would. */
    public Optional<String> fault() {
        return conditions.stream().flatMap(condition -> condition.fault().stream()).findFirst();
    }

    /** Throws a {@link Refusal} with bad_where if there is a {@link #fault}. A filter that is already stored may have one. */
    public Where requireSound() {
        fault().ifPresent(fault -> {
            throw new Refusal(ErrorCode.BAD_WHERE, fault);
        });
        return this;
    }

    /** The list form, which is the same for all spellings of a filter. */
    public String stored() {
        return conditions.stream().map(FieldCondition::json).collect(Collectors.joining(",", "[", "]"));
    }

    /** The text form, for people. */
    public String text() {
        return conditions.isEmpty() ? "[]" : conditions.stream().map(FieldCondition::text).collect(Collectors.joining(" and "));
    }
}
