package dev.lockstep.client;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.client.Gateway.Answer;
import dev.lockstep.step.Step;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.testing.TestQueue;
import dev.lockstep.worker.spi.Message;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which outcomes a slot leaves to a batch, and what becomes of them when calls fail. Most consumers have one slot. */
@ArquillianTest
@RunAsClient
class CompleterIT {
    private static final String STEP = "/api/v1/transaction";
    private static final String BATCH = "/api/v1/ack/batch";
    private static final int JOBS = 10;

    private final TestQueue queue = new TestQueue("ordered", false, "retryLimit", 1);
    private final Queue<String> calls = new ConcurrentLinkedQueue<>();
    private final Queue<String> told = new ConcurrentLinkedQueue<>();
    private final Queue<String> responses = new ConcurrentLinkedQueue<>();
    private final CompletableFuture<Void> acksPass = new CompletableFuture<>();
    private final AtomicInteger tokenFailures = new AtomicInteger();
    private final ThreadLocal<Boolean> isSlot = ThreadLocal.withInitial(() -> false);
    private final ThreadLocal<Boolean> isOfRemovedTenant = new InheritableThreadLocal<>();
    private volatile boolean isProviderDown;
    private Supplier<String> tokens = this::token;
    private Subscription subscription = Subscription.to(queue.name(), "g").leaseSeconds(300).batchAcks(true)
        .backoff(Duration.ofMinutes(10), Duration.ofHours(1)).observer(new ConsumerObserver() {
            @Override
            public void onDeadLetter(ReceivedMessage message, String reason, Throwable cause) {
                told.add((cause == null ? "no cause" : cause.getMessage()) + (isSlot.get() ? " in its slot" : ""));
            }
        });
    private UnaryOperator<Answer> changeResponse = UnaryOperator.identity();
    private Duration patience = Duration.ZERO;
    private Gateway gateway;
    private Consumer consumer;

    @Deployment(testable = false)
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @AfterEach
    void stop() {
        acksPass.complete(null);
        gateway.refuse(body -> false);
        consumer.close();
        gateway.close();
    }

    private void consume(StepHandler handler) throws IOException {
        gateway = new Gateway(step -> null, answer -> {
            responses.add(answer.body());
            return changeResponse.apply(answer);
        }, path -> {
            if (path.equals(STEP) || path.equals(BATCH)) {
                acksPass.join();
            }
            return path;
        });
        consumer = gateway.client(patience).token(tokens).consume(subscription, (message, delivery) -> {
            isSlot.set(true);
            calls.add(message.payload() + "@" + delivery.attempt());
            return handler.onMessage(message, delivery);
        });
    }

    private String token() {
        if (Boolean.TRUE.equals(isOfRemovedTenant.get())) {
            throw new IllegalStateException("the tenant has no account");
        }
        if (isProviderDown) {
            tokenFailures.addAndGet(isSlot.get() ? -1 : 0);
            throw new IllegalStateException("the identity provider is down");
        }
        boolean sendsAcks = isSlot.get() || Thread.currentThread().getName().startsWith("lockstep-acks-");
        if (sendsAcks && tokenFailures.getAndDecrement() > 0) {
            throw new IllegalStateException("the identity provider is busy");
        }
        return null;
    }

    private static Step fail(Message message, StepHandler.Delivery delivery) throws IOException {
        throw new IOException("job " + message.payload());
    }

    private static List<String> forEachJob(String format) {
        return IntStream.range(0, JOBS).mapToObj(format::formatted).toList();
    }

    private void pushJobs() {
        queue.pushAll(IntStream.range(0, JOBS).boxed().toList());
    }

    /** Waits until the slot has run all jobs, although no ack has reached the server. */
    private void awaitAllCalls() {
        await().untilAsserted(() -> assertEquals(forEachJob("%d@1"), calls.stream().sorted().toList()));
    }

    private void loseFirstResponseToStep() {
        AtomicBoolean isLost = new AtomicBoolean();
        changeResponse = answer -> answer.body().contains("\"results\"") && !isLost.getAndSet(true) ? new Answer(true, 502, "") : answer;
    }

    private List<String> failures() {
        return TestDatabase.ofTestServer().texts("""
            select concat_ws(' ', o.failures, o.error, o.due_at - o.failed_at)
            from lockstep.open_message o join lockstep.partition p on p.id = o.partition_id join lockstep.queue q on q.id = p.queue_id
            where q.name = ? and o.lease_id is null order by o.message_offset""", queue.name());
    }

    @ParameterizedTest
    @CsvSource({"true, success", "true, failure", "false, success", "false, failure", "false, step"})
    void acksWaitWhileTheSupplierOfTokensFails(boolean batchAcks, String outcome) throws IOException {
        subscription = subscription.batchAcks(batchAcks);
        tokenFailures.set(3);
        acksPass.complete(null);
        pushJobs();

        consume((message, delivery) -> outcome.equals("failure") ? fail(message, delivery)
            : outcome.equals("step") ? new Step().push(queue.name() + "-out", 1) : null);

        await().until(() -> queue.depth("g") == 0 || failures().equals(forEachJob("1 java.io.IOException: job %d 00:10:00")));
        assertEquals(forEachJob("%d@1"), calls.stream().sorted().toList());
        assertTrue(tokenFailures.get() < 0);
    }

    @Test
    void anAckWaitsAsLongAsNoThreadGetsAToken() throws IOException {
        subscription = subscription.batchAcks(false);
        acksPass.complete(null);
        queue.pushAll(List.of(0));

        consume((message, delivery) -> {
            isProviderDown = true;
            return null;
        });
        await().until(() -> tokenFailures.get() <= -7);
        isProviderDown = false;

        await().until(() -> queue.depth("g") == 0);
        assertEquals(List.of("0@1"), List.copyOf(calls));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aJobWhoseThreadNeverGetsATokenFreesItsSlot(boolean returnsStep) throws IOException {
        subscription = subscription.batchAcks(returnsStep);
        acksPass.complete(null);
        pushJobs();

        consume((message, delivery) -> {
            isOfRemovedTenant.set(calls.size() == 1);
            return returnsStep ? new Step().push(queue.name() + "-out", 1) : null;
        });

        await().until(() -> queue.depth("g") == 0);
        assertEquals(JOBS + 1, calls.size());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStopDoesNotUseItsPatienceToWaitForAToken(boolean batchAcks) throws IOException {
        subscription = subscription.batchAcks(batchAcks);
        patience = Duration.ofMinutes(2);
        queue.pushAll(List.of(0));
        consume((message, delivery) -> {
            isProviderDown = true;
            return null;
        });
        await().until(() -> isProviderDown);

        await().until(CompletableFuture.runAsync(consumer::close)::isDone);

        consumer.failure().ifPresent(failure -> assertEquals("the identity provider is down", failure.getMessage()));
        assertEquals(1, queue.depth("g"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"alone", "batched", "aborted", "after a lost response"})
    void aJobWhoseInheritedLoginEndsHoldsUpNoOther(String ack) throws IOException {
        ThreadLocal<String> login = new InheritableThreadLocal<>();
        login.set("service");
        tokens = () -> {
            String token = Objects.requireNonNull(login.get(), "nobody is logged in");
            login.set(token.equals("last") ? null : token);
            return token;
        };
        subscription = subscription.batchAcks(ack.equals("batched"));
        acksPass.complete(null);
        consume((message, delivery) -> {
            login.set(calls.size() > 1 ? "job" : ack.startsWith("after") ? "last" : null);
            if (calls.size() == 1 && ack.equals("aborted")) {
                new LockstepClient(Gateway.SERVER).jobs().abort(queue.name(), message.transactionId());
            }
            return null;
        });
        gateway.refuse(502, body -> calls.size() == 1 && body.contains("operations"));

        pushJobs();

        await().until(() -> queue.depth("g") == 0);
        assertEquals(ack.equals("batched") || ack.equals("aborted") ? JOBS : JOBS + 1, calls.size());
    }

    @SuppressWarnings("unchecked")
    private static <E extends Exception> String throwUndeclared(Exception checked) throws E {
        throw (E) checked;
    }

    @ParameterizedTest
    @CsvSource({"true, false", "true, true", "false, true"})
    void aFailureOfTheSupplierIsShownUntilTheAckCommitsAndRepeatsNoJob(boolean batchAcks, boolean isChecked) throws IOException {
        Exception busy = isChecked ? new TimeoutException("busy") : new IllegalStateException("busy");
        CompletableFuture<Void> secondJobEnds = new CompletableFuture<>();
        isProviderDown = true;
        tokens = () -> isProviderDown && (isSlot.get() || Thread.currentThread().getName().startsWith("lockstep-acks-"))
            ? throwUndeclared(busy) : null;
        subscription = subscription.batchAcks(batchAcks).leaseAhead(false);
        acksPass.complete(null);
        queue.pushAll(List.of(0, 1));
        // the end of a job or an empty pop would clear the failure too
        consume((message, delivery) -> message.offset() == 0 ? null : secondJobEnds.thenApply(ended -> new Step()).get());

        try {
            await().until(() -> calls.size() >= (batchAcks ? 2 : 1) && consumer.failure().equals(Optional.of(busy)));
            isProviderDown = false;

            await().until(() -> queue.depth("g") == 1 && calls.size() >= 2 && consumer.failure().isEmpty());
            assertEquals(List.of("0@1", "1@1"), List.copyOf(calls));
        } finally {
            secondJobEnds.complete(null);
        }
    }

    @ParameterizedTest
    @CsvSource({"400, 120", "403, 120", "406, 120", "413, 120", "418, 120", "200, 120", "302, 0", "404, 0", "405, 0", "500, 0", "501, 0"})
    void aRefusedBatchIsSplitAndOnlyTheRefusedTextIsReplaced(int status, int secondsOfPatience) throws IOException {
        patience = Duration.ofSeconds(secondsOfPatience);
        consume(CompleterIT::fail);
        gateway.refuse(status, body -> body.contains("job 7"));
        pushJobs();
        awaitAllCalls();

        acksPass.complete(null);

        List<String> expected = new ArrayList<>(forEachJob("1 java.io.IOException: job %d 00:10:00"));
        expected.set(7, "1 The error text was refused with HTTP " + status + ". See the log of the consumer 00:10:00");
        await().untilAsserted(() -> assertEquals(expected, failures()));
        assertEquals(JOBS, calls.size());
    }

    @ParameterizedTest
    @CsvSource({"<html>, java.io.IOException: no answer", "no answer, The error text was refused with HTTP 403"})
    void aFailureKeepsItsTextIfOnlyItsCauseIsRefused(String refused, String stored) throws IOException {
        acksPass.complete(null);
        consume((message, delivery) -> {
            throw new IOException("no answer", new IOException("<html>"));
        });
        gateway.refuse(body -> body.contains(refused));

        queue.push(0);

        await().until(this::failures, all -> all.size() == 1 && all.get(0).startsWith("1 " + stored));
    }

    /** A server answers 404 while Lockstep is redeployed. */
    @ParameterizedTest
    @CsvSource({"401, 0", "429, 0", "503, 0", "404, 120", "500, 120"})
    void anExpiredTokenOrAnOutageCostsNeitherARetryNorTheText(int status, int secondsOfPatience) throws IOException {
        patience = Duration.ofSeconds(secondsOfPatience);
        subscription = subscription.batchAcks(false);
        acksPass.complete(null);
        consume(CompleterIT::fail);
        gateway.refuse(status, body -> body.contains("operations") && gateway.steps() <= 1);

        queue.push(0);

        await().untilAsserted(() -> assertEquals(List.of("1 java.io.IOException: job 0 00:10:00"), failures()));
        assertEquals(List.of("0@1"), List.copyOf(calls));
    }

    @ParameterizedTest
    @CsvSource({"406, false", "422, true"})
    void aSuccessOutwaitsAPassingRefusalOfAGateway(int status, boolean pushes) throws IOException {
        TestQueue next = new TestQueue();
        queue.configure("retryLimit", 0);
        patience = Duration.ZERO;
        subscription = subscription.batchAcks(false);
        acksPass.complete(null);
        consume((message, delivery) -> pushes ? new Step().push(next.name(), 1) : null);
        gateway.refuse(status, body -> body.contains("operations") && gateway.steps() <= 1);

        queue.push(0);

        await().until(() -> queue.depth("g") == 0);
        assertEquals(List.of(), queue.deadLetters());
        assertEquals(List.of("0@1"), List.copyOf(calls));
    }

    @Test
    void aSuccessWhoseTokenAGatewayRefusesUsesNoRetry() throws IOException {
        queue.configure("retryLimit", 0);
        subscription = subscription.batchAcks(false);
        acksPass.complete(null);
        consume((message, delivery) -> null);
        gateway.refuse(body -> body.contains("operations") && gateway.steps() <= 1);

        queue.push(0);

        await().until(() -> queue.depth("g") == 0);
        assertEquals(List.of(), queue.deadLetters());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDeadLetterIsToldOnceIfTheResponseToEitherTextIsReplaced(boolean isTextRefused) throws IOException {
        queue.configure("retryLimit", 0);
        patience = Duration.ofMinutes(2);
        AtomicBoolean isReplaced = new AtomicBoolean();
        changeResponse = answer -> answer.body().contains("results") && !isReplaced.getAndSet(true) ? new Answer(true, 403, "") : answer;
        acksPass.complete(null);
        consume(CompleterIT::fail);
        gateway.refuse(body -> isTextRefused && body.contains("job 0") && !isReplaced.get());

        queue.push(0);

        await().until(() -> !told.isEmpty());
        consumer.close();
        assertEquals(List.of("job 0 in its slot"), List.copyOf(told));
    }

    @Test
    void aReturnedDeadLetterWhoseReasonIsRefusedKeepsItsStep() throws IOException {
        TestQueue alerts = new TestQueue();
        acksPass.complete(null);
        consume((message, delivery) -> new Step().push(alerts.name(), 1).ack(delivery.ack().deadLetter("<b>invalid</b>")));
        gateway.refuse(body -> body.contains("<b>"));

        queue.push(0);

        await().until(() -> queue.deadLetters().size() == 1);
        assertEquals(List.of("1"), alerts.drain("g"));
    }

    @Test
    void refusedFailuresHoldUpNoLaterJob() throws IOException {
        int refused = 5;
        subscription = subscription.concurrency(16);
        patience = Duration.ofMinutes(2);
        acksPass.complete(null);
        consume((message, delivery) -> message.payload().equals("9") ? null : fail(message, delivery));
        Queue<String> refusals = new ConcurrentLinkedQueue<>();
        gateway.refuse(body -> Pattern.compile("job [0-4]|was refused").matcher(body).find() && refusals.add(body));

        try {
            for (int job = 0; job < refused; job++) {
                String error = "job " + job;
                queue.pushAll(List.of(job));
                await().until(() -> refusals.stream().filter(body -> body.contains(error)).count() > 1);
            }
            queue.pushAll(List.of(8, 9));

            await().untilAsserted(() -> assertEquals(List.of("1 java.io.IOException: job 8 00:10:00"), failures()));
            await().until(() -> queue.depth("g"), depth -> depth == refused + 1);
        } finally {
            gateway.refuse(body -> false);
        }
    }

    @Test
    void aFailureThatAGatewayHoldsUpDelaysNoOtherOfItsBatch() throws IOException {
        subscription = subscription.concurrency(2);
        consume(CompleterIT::fail);
        AtomicReference<String> firstOfABatch = new AtomicReference<>();
        CompletableFuture<Void> mayPass = new CompletableFuture<>();
        gateway.refuse(body -> {
            List<String> errors = Pattern.compile("job \\d").matcher(body).results().map(MatchResult::group).distinct().toList();
            if (errors.size() > 1) {
                firstOfABatch.compareAndSet(null, errors.get(0));
            } else if (errors.size() == 1 && errors.get(0).equals(firstOfABatch.get())) {
                mayPass.join();
            }
            return errors.size() > 1;
        });

        try {
            pushJobs();
            awaitAllCalls();
            acksPass.complete(null);
            await().until(() -> failures().size(), stored -> stored == JOBS - 1);
        } finally {
            mayPass.complete(null);
        }

        await().untilAsserted(() -> assertEquals(forEachJob("1 java.io.IOException: job %d 00:10:00"), failures()));
    }

    @Test
    void aSlotDoesNotWaitForTheAckOfATracedJob() throws IOException {
        Step jobs = new Step();
        IntStream.range(0, JOBS).forEach(job -> jobs.push(queue.name(), job));
        LockstepClient.builder(Gateway.SERVER).traceparent(() -> "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01").build()
            .apply(jobs);

        consume((message, delivery) -> null);
        awaitAllCalls();
        acksPass.complete(null);

        await().until(() -> queue.depth("g") == 0);
        assertEquals(0, gateway.steps());
    }

    @Test
    void aBatchedFailureKeepsItsErrorAndBackOffAndCountsOnceAfterALostResponse() throws IOException {
        loseFirstResponseToStep();
        pushJobs();

        consume(CompleterIT::fail);
        awaitAllCalls();
        acksPass.complete(null);

        await().untilAsserted(() -> assertEquals(forEachJob("1 java.io.IOException: job %d 00:10:00"), failures()));
        await("the repeated step").until(() -> {
            List<String> steps = responses.stream().map(body -> ResponseJson.read(body).path("transactionId").asText())
                .filter(id -> !id.isEmpty()).toList();
            return steps.stream().distinct().count() < steps.size();
        });
        consumer.close();
        assertEquals(List.of(), responses.stream().filter(body -> body.contains("\"success\":false")).toList());
        assertEquals(forEachJob("1 java.io.IOException: job %d 00:10:00"), failures());
    }

    @Test
    void theObserverHearsOnceOfADeadLetterThatALoweredLimitMakes() throws IOException {
        loseFirstResponseToStep();
        pushJobs();
        consume(CompleterIT::fail);
        awaitAllCalls();

        queue.configure("retryLimit", 0);
        acksPass.complete(null);

        await().until(() -> told.size() >= JOBS);
        consumer.close();
        assertEquals(forEachJob("job %d"), told.stream().sorted().toList());
    }

    @Test
    void aFailureWhoseJobWasSkippedIsNotToldAndCostsNoOther() throws IOException {
        String last = "last";
        queue.pushAll(IntStream.range(0, JOBS - 1).boxed().toList());
        queue.push(JOBS - 1, "transactionId", last);
        consume(CompleterIT::fail);
        awaitAllCalls();

        assertEquals(200, queue.control("skip", "transactionId", last).status());
        acksPass.complete(null);

        await().untilAsserted(() -> assertEquals(forEachJob("1 java.io.IOException: job %d 00:10:00").subList(0, JOBS - 1), failures()));
        consumer.close();
        assertEquals(List.of(), List.copyOf(told));
    }

    /** A server before 1.6.0 does not tell the limit. */
    @ParameterizedTest
    @ValueSource(strings = {"retryLimit", "unknown"})
    void theLastFailureIsToldInItsSlot(String field) throws IOException {
        subscription = subscription.backoff(Duration.ZERO, Duration.ZERO);
        changeResponse = answer -> new Answer(true, answer.status(), answer.body().replace("retryLimit", field));
        acksPass.complete(null);
        pushJobs();

        consume(CompleterIT::fail);

        await().until(() -> told.size() >= JOBS);
        consumer.close();
        assertEquals(forEachJob("job %d in its slot"), told.stream().sorted().toList());
        assertEquals(2 * JOBS, calls.size());
    }
}
