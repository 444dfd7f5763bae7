package dev.lockstep.bench;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** All scenarios, in the order in which they run. Each one finds much of its code compiled by those before it. */
final class Scenarios {
    private static final int CONNECTIONS = 16;

    private Scenarios() {
    }

    /** All scenarios. */
    static List<Scenario> all() {
        List<Scenario> all = new ArrayList<>();
        all.add(new IdleScenario("idle"));
        all.add(new MessageBytesScenario("message-bytes"));
        all.addAll(JobScenario.ofHandlers());
        all.addAll(PlainScenario.all());
        all.addAll(StepScenario.all());
        // after the plain jobs and the steps, because a push in SQL makes the server poll more often
        all.addAll(JobScenario.ofSpring());
        all.add(new BadDayScenario("storm"));
        all.add(new ClosedLoop("step-ack-push", CONNECTIONS, new StepComparison("step-ack-push", false, 2)));
        all.add(fullStep());
        all.add(new WakeScenario());
        all.add(new SqlWakeScenario("sql-wake"));
        all.add(new CampaignScenario(true));
        all.add(new CampaignScenario(false));
        all.add(new LatenessScenario("late-timers"));
        all.add(new CancelScenario("cancel-work", false));
        all.add(new CancelScenario("cancel-ordered", true));
        // last, because its millions of rows keep the vacuum busy
        all.add(push(100));
        return all;
    }

    static ClosedLoop push(int perCall) {
        String name = "push-" + perCall + "x" + CONNECTIONS;
        return new ClosedLoop(name, CONNECTIONS, new PushComparison(name, perCall, CONNECTIONS));
    }

    static ClosedLoop fullStep() {
        return new ClosedLoop("step-full", CONNECTIONS, new StepComparison("step-full", true, 1));
    }

    /** Returns the named scenarios, or all. Refuses unknown names. */
    static List<Scenario> chosen(BenchOptions options) {
        Set<String> unknown = new TreeSet<>(options.scenarios());
        all().forEach(scenario -> unknown.remove(scenario.name()));
        if (!unknown.isEmpty()) {
            throw new IllegalArgumentException("no such scenario: " + unknown + "; there are " + all().stream().map(Scenario::name).toList());
        }
        return all().stream().filter(scenario -> options.scenarios().isEmpty() || options.scenarios().contains(scenario.name())).toList();
    }
}
