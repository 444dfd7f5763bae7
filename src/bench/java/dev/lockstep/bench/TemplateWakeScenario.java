package dev.lockstep.bench;

import dev.lockstep.bench.Scenario.Needs;
import dev.lockstep.client.LockstepClient;
import dev.lockstep.spring.Application;
import dev.lockstep.spring.LockstepTemplate;
import dev.lockstep.step.Step;
import dev.lockstep.testing.Http;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.transaction.support.TransactionTemplate;

/** The time from the start of a transaction with a template's push until an idle listener is called, beside a push over HTTP. */
@NullMarked
record TemplateWakeScenario(String name) implements Scenario {
    private static final String QUEUE = SpringWakeScenario.LISTENED;
    private static final int WARM_UP = 100;
    /** Lets the server fall back to its slowest poll for pushes in SQL. The listener's ack of any message ends that. */
    private static final Duration GAP = Duration.ofMillis(650);

    @Override
    public boolean inShortMode() {
        return false;
    }

    @Override
    public Needs needs() {
        return Needs.SERVER;
    }

    @Override
    public Result measure(Bench bench) throws Exception {
        Http.to(bench.httpPort()).post("/api/v1/configure", Map.of("queue", QUEUE, "options", Map.of("ordered", false)));
        try (ConfigurableApplicationContext application =
                new Application("http://localhost:" + bench.httpPort(), bench.postgres()).start(SpringWakeScenario.Listener.class)) {
            BlockingQueue<Long> calledAt = application.getBean(SpringWakeScenario.Listener.class).calledAt;
            TransactionTemplate transactions = application.getBean(TransactionTemplate.class);
            LockstepTemplate template = application.getBean(LockstepTemplate.class);
            LockstepClient client = application.getBean(LockstepClient.class);
            Runnable inSql = () -> transactions.executeWithoutResult(status -> template.push(QUEUE, Jobs.PAYLOAD));
            Runnable overHttp = () -> client.apply(new Step().push(QUEUE, Jobs.PAYLOAD));
            for (int i = 0; i < WARM_UP; i++) {
                run(0, inSql, calledAt);
                run(0, overHttp, calledAt);
            }
            Totals products = Totals.none();
            Totals others = Totals.none();
            for (int i = 0; i < bench.options().sized(30, 160); i++) {
                others = others.plus(run(GAP.toMillis(), overHttp, calledAt));
                // at random, so that the pushes do not keep step with the polls
                products = products.plus(run(GAP.toMillis() + ThreadLocalRandom.current().nextInt(100), inSql, calledAt));
            }
            return Result.of(name, "messages", "push over HTTP", 1, products, others).withoutRatio();
        }
    }

    private static Totals run(long pauseMillis, Runnable push, BlockingQueue<Long> calledAt) throws InterruptedException {
        Thread.sleep(pauseMillis);
        long begin = System.nanoTime();
        push.run();
        Latencies latency = new Latencies();
        latency.add(Objects.requireNonNull(calledAt.poll(1, TimeUnit.MINUTES), "the listener was not called") - begin);
        return new Totals(1, 1, 0, latency, Usage.NONE);
    }
}
