package dev.lockstep.consumer;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** One configuration of a consumer. */
public record Variant(Set<Trait> traits) {
    public static Variant of(Trait... traits) {
        return new Variant(Set.of()).with(traits);
    }

    public Variant with(Trait... more) {
        Set<Trait> all = EnumSet.noneOf(Trait.class);
        all.addAll(traits);
        all.addAll(List.of(more));
        return new Variant(all);
    }

    /** Each of these on a work queue and on an ordered queue. */
    public static List<Variant> onBothQueues(Variant... variants) {
        return Stream.of(variants).flatMap(one -> Stream.of(one, one.with(Trait.ORDERED))).toList();
    }

    public boolean has(Trait trait) {
        return traits.contains(trait);
    }

    /** Then the rows of its jobs are pushes of that step. */
    public boolean returnsStepForList() {
        return has(Trait.LISTS) && !has(Trait.TRANSACTIONAL);
    }

    public int messagesPerTransaction() {
        return has(Trait.UNUSED_LIST_OPTION) ? Driver.MESSAGES_PER_TRANSACTION : largestList();
    }

    /** The most messages that may be committed together. */
    public int largestList() {
        return has(Trait.LISTS) ? Driver.MESSAGES_PER_TRANSACTION : 1;
    }
}
