package dev.lockstep.platform.security;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The roles of a token, and the rule that says what they allow. Rights add up, and none denies. */
@NullMarked
record Rights(Set<Role> plain, List<Grant> grants) {
    static final Rights NONE = new Rights(Set.of(), List.of());
    static final Rights ALL = new Rights(Set.of(Role.ADMIN), List.of());

    private static final String ANY = "*";

    /** A role with a pattern: the name of a queue, or a prefix and a star. */
    record Grant(Role role, String pattern) {
        boolean covers(String queue) {
            return pattern.endsWith(ANY) ? queue.regionMatches(0, pattern, 0, pattern.length() - 1) : pattern.equals(queue);
        }
    }

    boolean hasPatterns() {
        return !grants.isEmpty();
    }

    /** Whether a route of this level is open whatever it names, or if it names no queue. */
    boolean may(AccessLevel level) {
        return level == AccessLevel.PUBLIC || (level == AccessLevel.ANY_ROLE && hasPatterns())
            || plain.stream().anyMatch(role -> role.may(level));
    }

    /** A role without a pattern counts on every queue. */
    boolean has(Right right, String queue) {
        for (Grant grant : grants) {
            if (right.isGivenBy(grant.role()) && grant.covers(queue)) {
                return true;
            }
        }
        return plain.stream().anyMatch(right::isGivenBy);
    }

    boolean hasEverywhere(Right right) {
        return plain.stream().anyMatch(right::isGivenBy)
            || grants.stream().anyMatch(grant -> right.isGivenBy(grant.role()) && grant.pattern().equals(ANY));
    }

    /** All roles under their standard names, those without a pattern first. */
    List<String> texts() {
        return Stream.concat(plain.stream().sorted().map(Role::text), grants.stream().map(one -> one.role().text() + ":" + one.pattern()))
            .distinct().toList();
    }
}
