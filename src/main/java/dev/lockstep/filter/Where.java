package dev.lockstep.filter;

import dev.lockstep.platform.input.Warnings;
import java.util.List;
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

    /** A warning for each number that the stored form shows as another. */
    List<String> roundings() {
        return conditions.stream().flatMap(condition -> FilterValues.rounded(condition.operand()))
            .map(number -> "where: a group compares numbers as doubles, so it stores " + Warnings.shown(number.asText()) + " as "
                + FilterValues.json(number) + " and cannot tell it from its neighbours; send such a value as a string").toList();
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
