package dev.lockstep.platform.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.lockstep.platform.security.AccessRefusedException.Reason;
import dev.lockstep.platform.security.TokenCheck.User;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecentTokensTest {
    private final RecentTokens<User> recent = new RecentTokens<>();
    private final List<String> checked = new ArrayList<>();

    @Test
    void checksEachTokenOnceInASecond() throws Exception {
        for (String token : List.of("alice", "bob", "alice", "bob")) {
            assertEquals(token, recent.check(token, 7, 1, this::accept).subject());
        }
        assertEquals(List.of("alice", "bob"), checked);
    }

    @ParameterizedTest
    @CsvSource({"8, 1", "6, 1", "7, 2"})
    void checksAgainInAnotherSecondOrWithOtherKeys(long second, long keys) throws Exception {
        recent.check("alice", 7, 1, this::accept);

        assertThrows(AccessRefusedException.class, () -> recent.check("alice", second, keys, RecentTokensTest::refuse));
    }

    @Test
    void remembersNoRefusal() throws Exception {
        assertThrows(AccessRefusedException.class, () -> recent.check("alice", 7, 1, RecentTokensTest::refuse));

        assertEquals("alice", recent.check("alice", 7, 1, this::accept).subject());
    }

    @Test
    void forgetsALateResultOfTheFormerKeys() throws Exception {
        recent.check("alice", 7, 1, token -> {
            recent.check("bob", 7, 2, this::accept);
            return accept(token);
        });

        assertThrows(AccessRefusedException.class, () -> recent.check("alice", 7, 2, RecentTokensTest::refuse));
    }

    @Test
    void remembersNoTokenThatIsTooLong() throws Exception {
        String longest = "x".repeat(RecentTokens.MAX_LENGTH);
        for (String token : List.of(longest, longest, longest + "x", longest + "x")) {
            recent.check(token, 7, 1, this::accept);
        }
        assertEquals(List.of(longest, longest + "x", longest + "x"), checked);
    }

    @Test
    void remembersALimitedNumber() throws Exception {
        for (int round = 0; round < 2; round++) {
            checked.clear();
            for (int i = 0; i <= RecentTokens.MAX_TOKENS; i++) {
                recent.check(Integer.toString(i), 7, 1, this::accept);
            }
        }
        assertEquals(List.of(Integer.toString(RecentTokens.MAX_TOKENS)), checked);
    }

    private User accept(String token) {
        checked.add(token);
        return new User(token, Rights.ALL);
    }

    private static User refuse(String token) throws AccessRefusedException {
        throw new AccessRefusedException(Reason.EXPIRED);
    }
}
