package dev.lockstep.client;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.client.internal.FailedCalls;
import dev.lockstep.client.internal.TraceParents;
import dev.lockstep.client.internal.sharing.SharedCalls;
import dev.lockstep.client.internal.sharing.SharedCalls.Call;
import dev.lockstep.client.internal.sharing.StepPace;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Lets the steps of concurrent threads share an HTTP call. Each remains a step of its own, with its key and its result. The first thread of
 * a call sends it. Whatever goes wrong with such a call, each thread repeats its own step alone, and the key prevents a second commit.
 */
@NullMarked
final class SharedSteps {
    /** What a call has done for one step. */
    sealed interface Outcome {
    }

    /** As if the step had been sent alone. */
    record Answered(StepAnswer answer) implements Outcome {
    }

    /** The call has failed as a call of the step alone would have. */
    record Failed(IOException failure) implements Outcome {
    }

    /** The step needs a call of its own, at once. */
    enum Returned implements Outcome { NOT_APPLIED, MAYBE_APPLIED }

    /** A step that waits for its call. */
    static final class Entry implements SharedCalls.Member {
        private final Thread thread = Thread.currentThread();
        private final String body;
        private final String key;
        private final @Nullable String traceparent;
        private final Optional<SharedCalls.Member> job;
        private final CountDownLatch ended = new CountDownLatch(1);
        private volatile Outcome outcome = Returned.MAYBE_APPLIED;

        /** @param job empty unless a handler has returned the step */
        Entry(String body, String key, @Nullable String traceparent, Optional<SharedCalls.Member> job) {
            this.job = job;
            this.body = body;
            this.key = key;
            this.traceparent = traceparent;
        }

        @Override
        public long characters() {
            return body.length();
        }

        @Override
        public Thread thread() {
            return thread;
        }

        @Override
        public long jobTime() {
            return job.map(SharedCalls.Member::jobTime).orElse(0L);
        }

        @Override
        public boolean prefersOneCall() {
            return job.filter(SharedCalls.Member::prefersOneCall).isPresent();
        }

        private String json() {
            return "{\"idempotencyKey\":" + quoted(key) + (traceparent == null ? "" : ",\"traceparent\":" + quoted(traceparent))
                + ",\"step\":" + body + "}";
        }

        private static String quoted(String text) {
            return '"' + new String(JsonStringEncoder.getInstance().quoteAsString(text)) + '"';
        }
    }

    /** The calls of the steps that are sent in the same way, and with the same token. */
    private record Lane(Calls.Way way, RecentCallers callers, SharedCalls<Entry> calls) {
        static Lane of(Calls.Way way) {
            RecentCallers callers = new RecentCallers(System::nanoTime);
            return new Lane(way, callers, new SharedCalls<>(new StepPace(callers::most, callers::most), new Semaphore(Integer.MAX_VALUE)));
        }
    }

    /** The latest lane of the steps that count towards the {@link SendLimit}, and that of the others. */
    private final Map<Boolean, Lane> lanes = new ConcurrentHashMap<>();
    private final SharingPause pause = new SharingPause(System::nanoTime);

    /**
     * Sends a small step, together with those of other threads if there are any.
     *
     * @param alone sends it in a call of its own
     */
    Outcome send(Calls calls, Calls.Way way, Entry entry, SendLimit.Send<StepAnswer> alone) throws IOException, InterruptedException {
        if (pause.isOn() || TraceParents.isSampled(entry.traceparent) || Thread.currentThread().isInterrupted()) {
            return new Answered(alone.run());
        }
        Lane lane = Objects.requireNonNull(
            lanes.compute(way.takesTurns(), (_, last) -> last != null && last.way().equals(way) ? last : Lane.of(way)));
        lane.callers().enter();
        try {
            Call<Entry> call = lane.calls().join(entry, _ -> { });
            if (call.beginsWith(entry)) {
                lead(calls, lane, call, alone);
            } else {
                entry.ended.await();
            }
            return entry.outcome;
        } finally {
            lane.callers().leave();
        }
    }

    private void lead(Calls calls, Lane lane, Call<Entry> call, SendLimit.Send<StepAnswer> alone) throws IOException, InterruptedException {
        try {
            lane.calls().awaitStart(call);
            if (call.members.size() == 1) {
                call.members.getFirst().outcome = new Answered(alone.run());
            } else {
                sendTogether(calls, lane.way(), call.members);
            }
        } finally {
            // allocates nothing, so that no error leaves a thread waiting
            for (int i = 1; i < call.members.size(); i++) {
                call.members.get(i).ended.countDown();
            }
            lane.calls().end(call);
        }
    }

    private void sendTogether(Calls calls, Calls.Way way, List<Entry> entries) throws InterruptedException {
        String body = entries.stream().map(Entry::json).collect(Collectors.joining(",", "{\"steps\":[", "]}"));
        try {
            read(calls.post("/api/v1/transaction/batch", body, Map.of(), way), entries);
        } catch (IOException e) {
            entries.forEach(entry -> entry.outcome = new Failed(e));
        }
    }

    private void read(HttpResponse<String> response, List<Entry> entries) {
        StepAnswer whole = StepAnswer.of(response);
        if (FailedCalls.isOutage(whole.status())) {
            entries.forEach(entry -> entry.outcome = new Answered(whole));
            return;
        }
        JsonNode steps = whole.body().path("steps");
        boolean hasResults = whole.status() == 200 && steps.size() == entries.size();
        int decided = 0;
        for (int i = 0; i < entries.size(); i++) {
            StepAnswer own = new StepAnswer(whole.status(), "", steps.path(i));
            if (hasResults && own.isAboutStep()) {
                entries.get(i).outcome = new Answered(own);
                decided++;
            } else if (hasResults ? own.body().path("sendAlone").asBoolean() : !whole.isUnknown()) {
                entries.get(i).outcome = Returned.NOT_APPLIED;
            }
        }
        pause.noteCall(entries.size(), decided);
    }
}
