package dev.lockstep.bundle;

import dev.lockstep.append.DueMessages.Scope;
import dev.lockstep.bundle.MemberRepository.Held;
import dev.lockstep.bundle.OutcomeDecision.Sight;
import dev.lockstep.message.MessageHeaders;
import dev.lockstep.platform.database.DeferredIndexes;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.job.PeriodicJob;
import dev.lockstep.platform.job.PeriodicJob.Run;
import dev.lockstep.platform.job.Polled;
import dev.lockstep.platform.metrics.Metrics;
import dev.lockstep.step.Bundle;
import dev.lockstep.timer.AfterParser;
import dev.lockstep.timer.WaitingTimerRepository;
import dev.lockstep.timer.WaitingTimerRepository.Waiting;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Ends the waits of timers. It remembers one member that holds each timer, and looks at the others only when that one has let go. Each
 * node runs it; the first that finds an end writes it.
 */
@NullMarked
@ApplicationScoped
public class BundleJob implements PeriodicJob, Polled {
    private static final long BUSY_PAUSE_MILLIS = 900;
    /** The poll ends it. */
    private static final long IDLE_PAUSE_MILLIS = 60_000;
    private static final int PAGE = 1000;
    /** Looks of one round trip. */
    private static final int LOOKS = 20;

    @Inject
    private WaitingTimerRepository timers;
    @Inject
    private MemberRepository members;
    @Inject
    private DeferredIndexes indexes;
    @Inject
    private Transactions transactions;
    @Inject
    private Metrics metrics;

    private Map<UUID, Held> held = Map.of();
    private volatile long waiting;
    private volatile long pauseMillis = IDLE_PAUSE_MILLIS;
    private volatile @Nullable Run latest;

    @Override
    public String name() {
        return "bundles";
    }

    @Override
    public Duration pause() {
        return Duration.ofMillis(pauseMillis);
    }

    @Override
    public void beforeFirstRequest() {
        metrics.gauge("lockstep.timers.waiting", "Timers that wait for a bundle", () -> waiting);
    }

    @Override
    public Runnable read(Pipeline pipeline) {
        Run run = latest;
        if (run == null || pauseMillis < IDLE_PAUSE_MILLIS || !indexes.areReady()) {
            return () -> { };
        }
        Rows<Boolean> any = WaitingTimerRepository.any(pipeline);
        return () -> any.first().ifPresent(found -> run.repeat());
    }

    @Override
    public void run(Run run) {
        latest = run;
        if (!indexes.areReady()) {
            return;
        }
        pauseMillis = BUSY_PAUSE_MILLIS; // if this run fails
        Map<UUID, Held> now = new HashMap<>();
        long found = 0;
        long untilDeadline = BUSY_PAUSE_MILLIS;
        for (List<Waiting> page = page(""); !page.isEmpty() && run.continues();
                page = page.size() < PAGE ? List.of() : page(page.get(PAGE - 1).messageId().toString())) {
            found += page.size();
            untilDeadline = page.stream().mapToLong(Waiting::millisLeft).filter(left -> left > 0).reduce(untilDeadline, Math::min);
            judge(page, now, run);
        }
        if (found == 0 || !now.keySet().containsAll(held.keySet()) || now.size() < found) {
            transactions.call(timers::forgetPurges);
        }
        held = now;
        waiting = found;
        pauseMillis = found == 0 ? IDLE_PAUSE_MILLIS : Math.max(untilDeadline, BUSY_PAUSE_MILLIS / 4);
    }

    private List<Waiting> page(String after) {
        return transactions.call(() -> timers.page(after, PAGE));
    }

    private void judge(List<Waiting> page, Map<UUID, Held> now, Run run) {
        List<Held> known = page.stream().filter(timer -> timer.millisLeft() > 0).map(timer -> held.get(timer.messageId()))
            .filter(Objects::nonNull).toList();
        Set<UUID> still = known.isEmpty() ? Set.of() : transactions.call(() -> members.stillHeld(known));
        known.stream().filter(one -> still.contains(one.timer())).forEach(one -> now.put(one.timer(), one));
        List<Waiting> others = page.stream().filter(timer -> !still.contains(timer.messageId())).toList();
        for (int first = 0; first < others.size() && run.continues(); first += LOOKS) {
            lookOrSplit(others.subList(first, Math.min(first + LOOKS, others.size())), now, run);
        }
    }

    /** A timer whose look fails stops no other. */
    private void lookOrSplit(List<Waiting> some, Map<UUID, Held> now, Run run) {
        try {
            now.putAll(transactions.call(() -> look(some)));
        } catch (RuntimeException e) {
            if (Scope.of(e) == Scope.DATABASE) {
                throw e;
            } else if (some.size() > 1) {
                some.forEach(timer -> lookOrSplit(List.of(timer), now, run));
            } else {
                run.failed("the bundle of the timer " + some.getFirst().key() + " could not be read", e);
            }
        }
    }

    /** Ends those that can end, and returns what holds the others. */
    private Map<UUID, Held> look(List<Waiting> some) {
        List<Bundle> bundles = some.stream().map(timer -> AfterParser.ofStored(timer.waitsFor())).toList();
        Pipeline pipeline = new Pipeline();
        Map<Waiting, Rows<Sight>> sights = new HashMap<>();
        for (int i = 0; i < some.size(); i++) {
            sights.put(some.get(i), MemberRepository.look(pipeline, some.get(i).tenant(), bundles.get(i), some.get(i).messageId()));
        }
        members.run(pipeline);
        Map<Waiting, String> ended = new HashMap<>();
        Map<UUID, Held> holders = new HashMap<>();
        sights.forEach((timer, rows) -> {
            Sight sight = rows.list().getFirst();
            String headers = MessageHeaders.text(OutcomeDecision.headers(sight, timer.millisLeft() <= 0));
            if (headers != null) {
                ended.put(timer, headers);
            } else {
                holders.put(timer.messageId(),
                    new Held(timer.messageId(), timer.tenant(), bundles.get(some.indexOf(timer)), Objects.requireNonNull(sight.holder())));
            }
        });
        timers.end(ended);
        return holders;
    }
}
