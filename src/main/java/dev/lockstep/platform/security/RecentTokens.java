package dev.lockstep.platform.security;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;

/**
 * Remembers the valid tokens of the current second, because a service sends the same one with each call. The times in a token count in
 * whole seconds, so a further check with the same keys would come to the same result.
 *
 * @param <U> the bearer of a token
 */
@NullMarked
final class RecentTokens<U> {
    static final int MAX_TOKENS = 256;
    static final int MAX_LENGTH = 16_384;

    private volatile Moment<U> current = new Moment<>(0, 0, new ConcurrentHashMap<>());

    /** Finds the bearer of a token, or refuses it. */
    interface Check<U> {
        U apply(String token) throws AccessRefusedException;
    }

    private record Moment<U>(long second, long keys, Map<String, U> users) {
    }

    /** @param keys a number that changes whenever the keys do */
    U check(String token, long second, long keys, Check<U> check) throws AccessRefusedException {
        Moment<U> moment = current;
        if (moment.second() != second || moment.keys() != keys) {
            moment = new Moment<>(second, keys, new ConcurrentHashMap<>());
            current = moment;
        }
        U user = moment.users().get(token);
        if (user == null) {
            user = check.apply(token);
            if (token.length() <= MAX_LENGTH && moment.users().size() < MAX_TOKENS) {
                moment.users().put(token, user);
            }
        }
        return user;
    }
}
