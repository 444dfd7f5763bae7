package dev.lockstep.platform.security;

import dev.lockstep.platform.security.TokenCheck.User;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;

/**
 * Remembers the valid tokens of the current second, because a service sends the same one with each call. The times in a token count in
 * whole seconds, so a further check with the same keys would come to the same result.
 */
@NullMarked
final class RecentTokens {
    static final int MAX_TOKENS = 256;
    static final int MAX_LENGTH = 16_384;

    private volatile Moment current = new Moment(0, 0, new ConcurrentHashMap<>());

    /** Finds the bearer of a token, or refuses it. */
    interface Check {
        User apply(String token) throws AccessRefusedException;
    }

    private record Moment(long second, long keys, Map<String, User> users) {
    }

    /** @param keys a number that changes whenever the keys do */
    User check(String token, long second, long keys, Check check) throws AccessRefusedException {
        Moment moment = current;
        if (moment.second() != second || moment.keys() != keys) {
            moment = new Moment(second, keys, new ConcurrentHashMap<>());
            current = moment;
        }
        User user = moment.users().get(token);
        if (user == null) {
            user = check.apply(token);
            if (token.length() <= MAX_LENGTH && moment.users().size() < MAX_TOKENS) {
                moment.users().put(token, user);
            }
        }
        return user;
    }
}
