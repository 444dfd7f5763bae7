package dev.lockstep.peak;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.lockstep.testing.Race;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** An application that follows the manual loses no request in a burst. */
interface BurstCases {
    /** Writes a row, and so takes a connection. After a flush of EclipseLink, {@code apply} would need another. */
    String ROW = Shop.ON_PAYARA ? "insert" : "persist flush";

    Shop shop();

    @Test
    default void aBurstBesideHandlersAndHttpClientsKeepsTheLedgerExact() {
        Shop shop = shop();
        String queue = "peak-sales";
        String script = "persist flush work " + (Shop.ON_PAYARA ? "applyAtCommit" : "apply") + " commit status";
        Shop.assertNoneFails(shop.burst(1, queue, script));

        List<CompletableFuture<String>> requests = shop.burst(40, queue, script);
        int pushed = Race.of(4, client -> {
            int count = 0;
            do {
                String id = client + "-" + count++;
                assertEquals(201, shop.lockstep().push(queue, "http" + client, id, id).status());
                assertEquals(200, shop.lockstep().http().get("/health").status());
            } while (!requests.stream().allMatch(CompletableFuture::isDone));
            return count;
        }).stream().mapToInt(Integer::intValue).sum();

        Shop.assertNoneFails(requests);
        shop.assertSales(82, queue);
        List<String> messages = shop.messages(queue, "%");
        assertEquals(82 + pushed, messages.size());
        await().untilAsserted(() -> assertEquals(messages,
            shop.database().texts("select split_part(id, ' ', 1) from public.peak_sale where queue = 'booked'").stream().sorted()
                .toList()));
    }

    @Test
    default void moreTransactionsThanThePoolHasConnectionsReadAStatus() {
        String queue = shop().queue();
        Shop.assertNoneFails(shop().burst(48, queue, ROW + " work otherStatus commit"));
    }

    @Test
    default void aLineThatMovesIsNotTakenForStuck() {
        String queue = shop().queue();
        Shop.assertNoneFails(shop().burst(40, queue, ROW + " apply work commit"));
        shop().assertSales(81, queue);
    }

    @Test
    default void secondStepsWaitInALineThatMoves() {
        String queue = shop().queue();
        Shop.assertNoneFails(shop().burst(20, queue, ROW + " mark apply work commit"));
        shop().assertSales(41, queue);
    }

    @Test
    default void sevenEighthsOfThePoolWaitForALongTransaction() {
        shop().assertAllWaitForAHolder(28, 16, ROW + " apply commit");
    }

    @Test
    default void thePortableNameOfTheDataSourceIsInTheTransactionOfTheStep() {
        Shop shop = shop();
        String queue = shop.queue();

        Shop.assertNoneFails(List.of(shop.run(queue, "insert apply"), shop.run(queue, "insert apply commit")));

        shop.assertSales(2, queue);
        assertEquals(2, shop.database().number("select count(*) from public.peak_sale s join lockstep.message m"
            + " on m.transaction_id = s.id and m.xmin = s.xmin where s.queue = ?", queue));
        assertFalse(shop.lockstep().http().get("/api/v1/attention").text().contains("java:global/jdbc/lockstep"));
    }
}
