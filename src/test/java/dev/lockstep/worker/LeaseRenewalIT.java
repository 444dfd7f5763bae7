package dev.lockstep.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.testing.Broker;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.worker.spi.Workers;
import dev.lockstep.worker.spi.HandlerContext;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.Message;
import dev.lockstep.worker.spi.MessageHandler;
import dev.lockstep.worker.spi.Mode;
import dev.lockstep.worker.spi.QueueHandler;
import dev.lockstep.worker.spi.Subscribe;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.LongSummaryStatistics;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/** Many leases are renewed in time while their handlers run. */
@ArquillianTest
class LeaseRenewalIT {
    private static final int LEASES = 200;
    private static final Duration WATCHED = Duration.ofSeconds(10);

    @Inject
    private Workers workers;
    private final Broker broker = Broker.ofTestServer();
    private final TestDatabase database = TestDatabase.ofTestServer();

    @Deployment
    static WebArchive war() {
        return LockstepArchive.withHandlers();
    }

    @Test
    void renewsTwoHundredLeasesInTime() {
        broker.push(IntStream.range(0, LEASES).mapToObj(i -> Broker.item("renewed", "p" + i, "m" + i, i)).toList());
        workers.start(RenewedHandler.class);
        Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> RenewedHandler.RUNNING.get() == LEASES);
        LongSummaryStatistics left = new LongSummaryStatistics();
        long end = System.nanoTime() + WATCHED.toNanos();
        Awaitility.await().atMost(Duration.ofMinutes(1)).pollInSameThread().until(() -> {
            left.accept(database.number("select min(extract(epoch from lease_until - clock_timestamp()) * 1000)::bigint"
                + " from lockstep.cursor where consumer_group = 'renewed' and lease_id is not null"));
            return System.nanoTime() - end >= 0;
        });
        RenewedHandler.END.countDown();
        Awaitility.await().atMost(Duration.ofMinutes(1)).until(() ->
            database.number("select coalesce(sum(committed + 1), 0) from lockstep.cursor where consumer_group = 'renewed'") == LEASES);
        workers.stop(RenewedHandler.class);

        assertTrue(left.getMin() > 0, "milliseconds that were left to the lease nearest its end: " + left.getMin());
        assertEquals(0, RenewedHandler.LOST.get());
        assertEquals(0, RenewedHandler.REPEATED.get());
    }

    /** Two hundred calls run at once until the test ends them. */
    @ApplicationScoped
    @QueueHandler(queue = "renewed", group = "renewed", subscription = Subscribe.ALL, mode = Mode.REGULAR, concurrency = LEASES,
            leaseSeconds = 9, startOnDeployment = false)
    public static class RenewedHandler implements MessageHandler<Message> {
        private static final AtomicInteger RUNNING = new AtomicInteger();
        private static final AtomicInteger LOST = new AtomicInteger();
        private static final AtomicInteger REPEATED = new AtomicInteger();
        private static final CountDownLatch END = new CountDownLatch(1);

        @Override
        public HandlerResult onMessage(Message message, HandlerContext context) throws InterruptedException {
            RUNNING.incrementAndGet();
            REPEATED.addAndGet(context.attempt() - 1);
            END.await();
            LOST.addAndGet(context.isLeaseLost() ? 1 : 0);
            return HandlerResult.completed();
        }
    }
}
