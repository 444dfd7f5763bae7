package dev.lockstep.progress;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.progress.app.ProgressBean;
import dev.lockstep.step.Ack;
import dev.lockstep.testing.Http;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** The queue of one seed, with its options and groups. Each call goes to a random node. */
final class DrawnQueue {
    final String name;
    final int partitions;
    final boolean isOrdered;
    final Map<String, Object> limits = new TreeMap<>();
    final List<Group> groups = new ArrayList<>();

    private final long seed;
    private final SplittableRandom dice;
    /** The number of calls depends on timing, so they must not use up the dice of the scenes. */
    private final SplittableRandom diceOfCalls;
    private final ProgressNodes nodes;
    private final List<Job> jobs = new ArrayList<>();

    DrawnQueue(ProgressNodes nodes, long seed, SplittableRandom dice) {
        this.nodes = nodes;
        this.seed = seed;
        this.dice = dice;
        this.diceOfCalls = new SplittableRandom(-seed);
        // consecutive seeds cover all kinds of consumers
        Group.Kind kind = Group.Kind.values()[Math.floorMod(seed, Group.Kind.values().length)];
        name = kind == Group.Kind.BEAN ? ProgressBean.QUEUE : "progress-" + seed;
        partitions = oneOf(1, 1, 3, 3, 20, 20, 20, 30, 30, 30, 40, 40, 70, 200);
        isOrdered = dice.nextInt(3) == 0;
        limits.putAll(Map.of("maxLeased", oneOf(0, 0, 1, 1, 1, 2, 5), "rateLimit", oneOf(0, 0, Math.max(10, partitions / 3)),
            "rateInterval", 1, "limitKey", oneOf("queue", "queue", "queue", "partition", "prefix", "/customer"),
            "sharedLimits", dice.nextInt(4) == 0));
        groups.add(kind == Group.Kind.BEAN ? new Group(name, "", kind, false, List.of(0, 1), 2, new Ledger(false)) : drawGroup(kind));
        for (int more = oneOf(0, 0, 0, 1, 1, 2); more > 0; more--) {
            groups.add(drawGroup(Group.Kind.values()[dice.nextInt(Group.Kind.BEAN.ordinal())]));
        }
    }

    private Group drawGroup(Group.Kind kind) {
        return new Group(name, "g" + seed + "-" + groups.size(), kind, dice.nextInt(4) == 0, oneOf(List.of(0), List.of(1), List.of(0, 1)),
            oneOf(1, 2, 2, 3), new Ledger(kind == Group.Kind.HTTP_AUTO_ACK));
    }

    @SafeVarargs
    final <T> T oneOf(T... choices) {
        return choices[dice.nextInt(choices.length)];
    }

    boolean sharesLimits() {
        return limits.get("sharedLimits").equals(true);
    }

    void create() {
        call("DELETE", "resources/queues/" + name, null);
        // running beans may have created their queue again, with the retention of JMS, which would leave a rewind nothing to deliver
        configure(Map.of("ordered", isOrdered, "retryLimit", 1000, "retentionEnabled", false));
        configure(limits);
        for (Group group : groups) {
            nodes.register(group);
            call("GET", "pop/queue/" + name + "?" + group.query(), null);
        }
    }

    void configure(Map<String, Object> options) {
        call("POST", "configure", Map.of("queue", name, "options", options));
    }

    /** A job in one of the customer's partitions. */
    Job job(String customer, Object partition) {
        return jobIn(customer + "/" + partition, customer);
    }

    Job jobIn(String partition, String customer) {
        Job job = new Job(seed + "-" + jobs.size(), partition, customer);
        jobs.add(job);
        return job;
    }

    void push(List<Job> some) {
        for (Group group : groups) {
            some.stream().filter(job -> job.matchesFilter || !group.isFiltered()).forEach(group.ledger()::expect);
        }
        call("POST", "push", Map.of("items", some.stream().map(job -> job.item(name)).toList()));
    }

    void cancel(Job job, boolean aborts) {
        job.isExcused = true;
        call("DELETE", "resources/queues/%s/jobs/%s?partition=%s&abort=%s".formatted(name, job.id, job.partition, aborts), null);
    }

    void purge() {
        jobs.forEach(job -> job.isExcused = true);
        call("DELETE", "resources/queues/" + name + "/messages", null);
    }

    void seekToEnd() {
        jobs.forEach(job -> job.isExcused = true);
        groups.forEach(group -> seek(group, Map.of("toEnd", true)));
    }

    void rewind(Group group) {
        group.ledger().expectAgain();
        seek(group, Map.of("timestamp", "2000-01-01T00:00:00Z"));
    }

    private void seek(Group group, Map<String, Object> position) {
        call("POST", "consumer-groups/%s/queues/%s/seek".formatted(group.name().isEmpty() ? Ack.QUEUE_MODE : group.name(), name), position);
    }

    void pauseDuring(Runnable action) {
        String pause = call("POST", "pauses", Map.of("queue", name)).json().findValue("id").asText();
        action.run();
        call("DELETE", "pauses/" + pause, null);
    }

    private Http.Response call(String method, String route, Object body) {
        Http.Response response = nodes.all.get(diceOfCalls.nextInt(2)).http().send(method, "/api/v1/" + route, body, Map.of());
        assertTrue(response.status() < 300, () -> method + " " + route + ": " + response.text());
        return response;
    }

    @Override
    public String toString() {
        return "%s (%s, %d partitions, %s) with the groups %s".formatted(name, isOrdered ? "ordered" : "work queue", partitions, limits,
            groups);
    }
}
