package dev.lockstep.model;

import static dev.lockstep.model.Judge.require;
import static dev.lockstep.model.ServedQueue.fields;
import static dev.lockstep.model.ServedQueue.ok;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.model.Bundles.After;
import dev.lockstep.model.History.Feature;
import dev.lockstep.step.Bundle;
import dev.lockstep.testing.Json;
import dev.lockstep.testing.SqlSession;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionTimeoutException;

/**
 * The producer of a history that waits for its bundles. Its timers push to a queue of their own, and only a move brings their deadline.
 * All histories use the same names for bundles, so members in other queues must not count.
 */
final class Waiter {
    private static final long DEADLINE_MILLIS = 86_400_000;

    private final History history;
    /** The numbers of the timers that have not fired, by key. */
    private final Map<String, Integer> pending = new TreeMap<>();
    private int newest;
    private int fired;
    private boolean hasSetAny;

    Waiter(History history) {
        this.history = history;
    }

    private boolean isOn() {
        return history.features.contains(Feature.BUNDLES);
    }

    private static String bundle(int number) {
        return "model-" + number;
    }

    private String anyBundle() {
        return bundle(history.dice.percent(70) ? newest : history.dice.below(newest + 1));
    }

    /** Also the late one before it has begun. */
    private String anyGroup() {
        return history.dice.percent(35) ? history.queue.lateGroup : history.anyGroup();
    }

    /** For a push; null if it is no member. */
    String bundleOfPush() {
        return isOn() && history.dice.percent(70) ? anyBundle() : null;
    }

    /** Sets or replaces a timer, or else moves or cancels one. */
    void act() {
        String key = history.dice.of("x", "y", "z");
        if (!pending.containsKey(key) || history.dice.percent(40)) {
            set(key);
        } else if (history.dice.percent(60)) {
            move(key);
        } else {
            cancel(key);
        }
    }

    private void set(String key) {
        ServedQueue queue = history.queue;
        if (!hasSetAny) {
            // deduplication would hide a second message
            ok(queue.post("configure", Map.of("queue", queue.reports, "options", Map.of("dedupWindowSeconds", 0))));
            hasSetAny = true;
        }
        int timer = history.nextNumber();
        After after = new After(anyBundle(), anyGroup(), history.dice.percent(30));
        Map<String, Object> json = fields("bundle", after.bundle(), "queues", List.of(queue.name),
            "consumerGroup", Popper.named(after.group()), "waitForReplay", after.waitsForReplay());
        boolean inSql = history.dice.percent(30);
        history.log("set the timer %d as %s%s: %s", timer, key, inSql ? " in SQL" : "", after);
        if (inSql) {
            try (SqlSession sql = SqlSession.open(queue.wire.database)) {
                sql.run("select lockstep.set_timer(?, ?, ?, ?::text, options => ?::jsonb)", queue.reports, key, DEADLINE_MILLIS,
                    Integer.toString(timer), Json.write(Map.of("after", json))).commit();
            }
        } else {
            ok(queue.post("timers", Map.of("operations", List.of(fields("op", "schedule", "queue", queue.reports, "timerKey", key,
                "delayMs", DEADLINE_MILLIS, "txn", "timer-" + timer, "after", json,
                "payload", Base64.getEncoder().encodeToString(Integer.toString(timer).getBytes(StandardCharsets.UTF_8)))))));
        }
        Integer replaced = pending.put(key, timer);
        history.tell(model -> model.bundles.set(timer, after));
        if (replaced != null) {
            readReports();
            history.tell(model -> model.bundles.forget(replaced));
        }
        newest += history.dice.percent(50) ? 1 : 0;
    }

    private void move(String key) {
        int timer = pending.get(key);
        JsonNode answer = ok(history.queue.post("timers/" + history.queue.reports + "/" + key, Map.of("delayMs", 0)));
        history.log("move the timer %d to now -> %s", timer, answer.path("status").asText());
        history.tell(model -> model.bundles.makeLate(timer));
    }

    private void cancel(String key) {
        int timer = pending.get(key);
        String status = ok(history.queue.delete("timers/" + history.queue.reports + "/" + key)).path("status").asText();
        history.log("cancel the timer %d -> %s", timer, status);
        readReports();
        require(status.equals("absent") == (pending.remove(key) == null), "the cancel is '%s'", status);
        history.tell(model -> model.bundles.forget(timer));
    }

    /** After each step. The server's job is woken now and then, so that it meets more states than it would once a second. */
    void check() {
        if (isOn() && history.dice.percent(20)) {
            progress(anyBundle(), anyGroup());
            if (!pending.isEmpty()) {
                history.queue.inside("look");
            }
        }
        awaitDue();
    }

    private int progress(String bundle, String group) {
        JsonNode answer = ok(history.queue.get("bundles/" + bundle,
            fields("queue", history.queue.name, "consumerGroup", Popper.named(group))));
        int open = answer.path("open").asInt();
        history.log("%s: progress of %s -> %s", group, bundle, answer);
        require(answer.path("exact").asBoolean() && answer.has("openMember") == open > 0, "the progress contradicts itself");
        history.tell(model -> model.bundles.progress(bundle, group, open, answer.path("settled").asInt(), answer.path("dead").asInt()));
        return open;
    }

    private void awaitDue() {
        List<Integer> due = pending.values().stream().filter(timer -> history.judge.isSure(model -> model.bundles.due().contains(timer)))
            .toList();
        if (due.isEmpty()) {
            return;
        }
        try {
            history.queue.wire.mayStrike("BUNDLE", Commit.APPEND.with(history.queue.reports), () -> {
                history.queue.inside("look");
                ServedQueue.await(() -> {
                    readReports();
                    return due.stream().noneMatch(pending::containsValue);
                });
            });
        } catch (ConditionTimeoutException e) {
            throw new Judge.Disagreement("one of the timers " + due + " is forgotten\n" + history.model());
        }
    }

    private void readReports() {
        List<List<String>> reports = history.queue.reports();
        for (List<String> report : reports.subList(fired, reports.size())) {
            int timer = Integer.parseInt(report.get(0));
            JsonNode headers = Json.read(report.get(1));
            String outcome = (headers.path(Bundle.OUTCOME_HEADER).asText() + " " + headers.path(Bundle.DEAD_HEADER).asText()).strip();
            history.log("  the timer %d has fired: %s", timer, outcome);
            pending.values().remove(timer);
            history.tell(model -> model.bundles.fire(timer, outcome));
        }
        fired = reports.size();
    }

    /** When all groups have done their work, nothing is open but what the late group has missed. */
    void drain() {
        if (!isOn()) {
            return;
        }
        IntStream.rangeClosed(0, newest).forEach(number -> progress(bundle(number), history.queue.lateGroup));
        String group = history.dice.among(history.model().groups.stream().filter(one -> !one.equals(history.queue.lateGroup)).toList());
        IntStream.rangeClosed(0, newest).forEach(number -> require(progress(bundle(number), group) == 0, "a member stays open"));
        awaitDue();
        List.copyOf(pending.keySet()).forEach(this::move);
        awaitDue();
        readReports();
    }
}
