package dev.lockstep.claim;

import static dev.lockstep.claim.DeliverySamples.NOW;
import static dev.lockstep.claim.DeliverySamples.autoAcking;
import static dev.lockstep.claim.DeliverySamples.decide;
import static dev.lockstep.claim.DeliverySamples.request;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.claim.Claims.MessageRow;
import dev.lockstep.claim.DeliverySamples.Partition;
import dev.lockstep.cursor.LeaseId;
import dev.lockstep.message.MessageAttributes;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ClaimsTest {
    @Test
    void deliversEachPopItsOwnMessagesInTheOrderOfItsClaims() {
        Claims claims = Claims.of(List.of(decide(request(10, 2), waiting(9), waiting(7)), decide(request(10, 1), waiting(8))));

        List<Delivery> deliveries = claims.deliveries(List.of(row(7, 0), row(7, 1), row(8, 0), row(8, 1), row(9, 0), row(9, 1)));

        assertEquals(List.of("9:0", "9:1", "7:0", "7:1"), names(deliveries.get(0)));
        assertEquals(List.of("8:0", "8:1"), names(deliveries.get(1)));
        assertEquals(List.of(9L, 7L), deliveries.get(0).claims().stream().map(Claim::partitionId).toList());
    }

    @Test
    void givesEachPopALeaseOfItsOwn() {
        Claims claims = Claims.of(List.of(decide(request(10, 2), waiting(7), waiting(9)), decide(request(10, 1), waiting(8))));

        List<Delivery> deliveries = claims.deliveries(List.of(row(7, 0), row(8, 0), row(9, 0)));

        UUID first = deliveries.get(0).leaseToken();
        UUID second = deliveries.get(1).leaseToken();
        assertNotEquals(first, second);
        assertArrayEquals(new Object[] {7L, 9L, 8L}, claims.leases(false).stream().map(lease -> lease.cursor().partitionId()).toArray());
        assertArrayEquals(new Object[] {first, first, second}, claims.leases(false).stream().map(lease -> lease.token()).toArray());
        for (Delivery delivery : deliveries) {
            LeaseId lease = LeaseId.parse(delivery.leaseId()).orElseThrow();
            assertEquals(delivery.leaseToken(), lease.token());
            assertEquals(delivery.claims().stream().map(Claim::partitionId).toList(), lease.partitionIds());
            delivery.messages().forEach(message -> assertEquals(delivery.leaseId(), message.leaseId()));
        }
    }

    @Test
    void deliversNothingToAPopThatClaimsNothing() {
        ClaimDecision nothing = decide(request(10, 1));
        Claims claims = Claims.of(List.of(nothing, decide(request(10, 1), waiting(8))));

        List<Delivery> deliveries = claims.deliveries(List.of(row(8, 0)));

        assertEquals(Delivery.nothing(nothing), deliveries.get(0));
        assertEquals(List.of("8:0"), names(deliveries.get(1)));
        assertFalse(claims.isEmpty());
        assertTrue(Claims.of(List.of(nothing, nothing)).isEmpty());
    }

    @Test
    void leavesOutAPartitionThatAnotherPopHasClaimed() {
        Claims claims = Claims.of(List.of(decide(request(10, 2), waiting(7), waiting(9)), decide(request(10, 1), waiting(8))));

        List<Delivery> deliveries = claims.deliveries(List.of(row(9, 0)));

        assertEquals(List.of(9L), deliveries.get(0).claims().stream().map(Claim::partitionId).toList());
        assertTrue(deliveries.get(1).isEmpty());
        assertNull(deliveries.get(1).leaseToken());
    }

    @Test
    void givesNoLeaseIfTheDeliverySettles() {
        Claims claims = Claims.of(List.of(decide(autoAcking(request(10, 1)), waiting(7)), decide(autoAcking(request(10, 1)), waiting(8))));

        assertTrue(claims.settlesAtOnce());
        claims.deliveries(List.of(row(7, 0), row(8, 0))).forEach(delivery -> {
            assertNull(delivery.leaseToken());
            assertEquals("", delivery.leaseId());
            assertEquals("", delivery.messages().get(0).leaseId());
        });
    }

    @Test
    void mayWaitOnlyForNewCursorsAndAgingMessages() {
        assertFalse(Claims.of(List.of(decide(request(10, 1), waiting(7)), decide(request(10, 1)))).mayWait());
        assertTrue(Claims.of(List.of(decide(request(10, 1), waiting(7)), decide(request(10, 1), waiting(8).unread()))).mayWait());
        Claims aging = Claims.of(List.of(decide(request(10, 1), waiting(7)), decide(request(10, 1), waiting(8).aging())));
        assertEquals(List.of(8L), aging.toKeep());
        assertTrue(aging.mayWait());
    }

    /** A partition with two messages that the group has not read. */
    private static Partition waiting(long id) {
        return new Partition(id, 0, 2);
    }

    private static MessageRow row(long partitionId, long offset) {
        return new MessageRow(partitionId, offset, new UUID(partitionId, offset), partitionId + ":" + offset, "1", NOW,
            MessageAttributes.NONE, 0);
    }

    private static List<String> names(Delivery delivery) {
        return delivery.messages().stream().map(PoppedMessage::transactionId).toList();
    }
}
