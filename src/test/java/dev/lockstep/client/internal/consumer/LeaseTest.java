package dev.lockstep.client.internal.consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.client.CallFailedException;
import dev.lockstep.client.Subscription;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** When a lease of 60 seconds is renewed, lost and released. */
class LeaseTest {
    private static final CallFailedException OUTAGE = new CallFailedException(503, "unavailable", "the database is away", null);

    private final ScriptedCalls server = new ScriptedCalls();
    private final Releases releases = new Releases();
    private PoppedBatch popped = pop(false);

    private PoppedBatch pop(boolean isTransactional) {
        return PoppedBatch.of(server.context(Subscription.to("jobs", "g"), isTransactional), ScriptedCalls.popOf(2, false));
    }

    /** Returns the number of renewals so far. */
    private int renewalsAfter(long millis) {
        server.pass(Duration.ofMillis(millis));
        popped.lease().renewIfDue(Runnable::run);
        return server.calls.size();
    }

    private List<Boolean> lost() {
        return popped.messages().stream().map(Leased::isLost).toList();
    }

    @Test
    void isRenewedAfterEachThirdOfItsLength() {
        assertEquals(List.of(0, 1, 1, 2), List.of(renewalsAfter(19_999), renewalsAfter(1), renewalsAfter(19_999), renewalsAfter(1)));
    }

    @Test
    void aFailedRenewalIsRepeatedAfterATwentieth() {
        server.failures.add(OUTAGE);

        assertEquals(List.of(1, 1, 2, 2), List.of(renewalsAfter(20_000), renewalsAfter(2_999), renewalsAfter(1), renewalsAfter(3_000)));
    }

    @Test
    void isLostWhenNoRenewalHasSucceededForItsLength() {
        renewalsAfter(20_000);
        server.failures.add(OUTAGE);
        renewalsAfter(60_000);
        assertEquals(List.of(false, false), lost());

        server.pass(Duration.ofMillis(1));

        assertEquals(List.of(true, true), lost());
    }

    @Test
    void losesOnlyTheMessagesThatTheServerNoLongerLists() {
        server.renewal = new ConsumerCalls.Renewed(Optional.of(Set.of(new ConsumerCalls.Held(1, OptionalLong.of(1)))));

        renewalsAfter(20_000);

        assertEquals(List.of(true, false), lost());
    }

    @Test
    void isNotRenewedAfterItHasEnded() {
        server.renewal = new ConsumerCalls.Ended();

        assertEquals(List.of(1, 1), List.of(renewalsAfter(20_000), renewalsAfter(20_000)));
        assertEquals(List.of(true, true), lost());
    }

    @Test
    void renewalsTakeThePlaceOfHeartbeatsThatAreNotHeard() {
        popped = pop(true);
        assertEquals(0, renewalsAfter(2_000));

        server.areHeartbeatsUnheard = true;

        assertEquals(List.of(1, 1, 2), List.of(renewalsAfter(0), renewalsAfter(1_999), renewalsAfter(1)));
    }

    @Test
    void aReleaseOutlastsAnOutageThatOutlastsTheLease() {
        server.failures.addAll(List.of(OUTAGE, OUTAGE));
        releases.release(popped.messages());
        server.pass(Duration.ofMinutes(11));

        assertFalse(releases.sendPending());
        assertTrue(releases.sendPending());

        assertEquals(List.of("release [0, 1]", "release [0, 1]", "release [0, 1]"), server.calls);
        assertFalse(releases.hasPending());
    }

    @Test
    void aReleaseIsGivenUpTenMinutesAfterTheLease() {
        server.failures.add(OUTAGE);
        server.pass(Duration.ofMinutes(11).plusMillis(1));

        releases.release(popped.messages());

        assertFalse(releases.hasPending());
    }
}
