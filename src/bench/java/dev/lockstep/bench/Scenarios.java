package dev.lockstep.bench;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** All scenarios, in the order in which they run. */
final class Scenarios {
    private static final int FEW = 16;
    private static final int MANY = 64;
    private static final int GROUPS = 10;
    private static final int CLIENTS_OF_LANES = 48;

    private Scenarios() {
    }

    /** All scenarios. */
    static List<Scenario> all() {
        List<Scenario> all = new ArrayList<>();
        all.add(new IdleScenario("idle", false));
        all.add(new IdleScenario("idle-sql", true));
        all.add(new MessageBytesScenario("message-bytes"));
        all.add(new ClosedLoop("nothing", true, FEW, new EmptyCallComparison()));
        for (int perCall : new int[] {1, 10, 100}) {
            for (int connections : new int[] {1, FEW, MANY}) {
                all.add(push(perCall, connections));
            }
        }
        all.add(new ClosedLoop("pop-ack", true, FEW, new PopAckComparison("pop-ack", 1, 0)));
        all.add(new ClosedLoop("step-full", true, FEW, new StepComparison("step-full", 1, true, false, 1)));
        all.add(new ClosedLoop("step-full-pop", false, FEW, new StepComparison("step-full-pop", 1, true, true, 5)));
        all.add(new ClosedLoop("step-ack-push", true, FEW, new StepComparison("step-ack-push", 1, false, false, 2)));
        all.add(new ClosedLoop("step-ack-push-10", true, FEW, new StepComparison("step-ack-push-10", 10, false, false, 3)));
        all.add(new ClosedLoop("step-key", false, FEW, new StepKeyComparison("step-key")));
        all.add(new ClosedLoop("step-50", true, 8, 50, new StepComparison("step-50", 1, true, false, 4)));
        all.add(new WakeScenario());
        all.add(new TimersScenario());
        for (LatenessScenario.Kind kind : LatenessScenario.Kind.values()) {
            all.add(new LatenessScenario(kind));
        }
        all.add(new ClosedLoop("fan-out", true, 2 * GROUPS, new PopAckComparison("fan-out", GROUPS, 10)));
        all.addAll(JobScenario.all());
        // after jobs-queues, in whose queues it leaves messages
        all.add(new BurstScenario("jobs-burst"));
        all.addAll(PlainScenario.all());
        all.addAll(BadDayScenario.all());
        all.add(new MdbScenario("mdb"));
        all.add(new SqlPushScenario());
        all.add(new SqlWakeScenario("sql-wake", Duration.ZERO, 100));
        all.add(new SqlWakeScenario("sql-wake-idle", Duration.ofMillis(600), 30));
        all.add(new SpringRegularScenario("jobs-spring-regular"));
        all.add(new SpringWakeScenario("spring-wake"));
        all.add(new TemplateWakeScenario("template-wake"));
        all.add(new IntakeScenario("sql-backlog", false));
        all.add(new SqlTurnsScenario("sql-turns"));
        all.add(new IntakeScenario("sql-snapshot", true));
        all.add(new BundleScenario("bundle-idle", true));
        all.add(new BundleScenario("bundle-end", false));
        all.add(new ClosedLoop("many-partitions", false, 8, new ManyPartitionsComparison(8)));
        all.add(new GrowthScenario("old-snapshot", "no snapshot", Growths::snapshot));
        all.add(new GrowthScenario("stored", "few stored", Growths::stored));
        all.add(new OldQueueScenario("old-queue"));
        for (boolean hasReaders : new boolean[] {false, true}) {
            all.add(new CampaignScenario(true, hasReaders));
            all.add(new CampaignScenario(false, hasReaders));
        }
        all.add(new CancelScenario("cancel-work", false));
        all.add(new CancelScenario("cancel-ordered", true));
        // last, because their trigger stays
        all.add(new ClosedLoop("lanes-push", false, CLIENTS_OF_LANES, new LanesComparison(new PushComparison("lanes-push", 1, CLIENTS_OF_LANES))));
        all.add(new ClosedLoop("lanes-step", false, CLIENTS_OF_LANES, new LanesComparison(new StepComparison("lanes-step", 1, false, false, 7))));
        return all;
    }

    private static Scenario push(int perCall, int connections) {
        String name = "push-" + perCall + "x" + connections;
        boolean brief = Set.of("push-1x64", "push-10x16", "push-100x16").contains(name);
        return new ClosedLoop(name, brief, connections, new PushComparison(name, perCall, connections));
    }

    /** Returns the named scenarios, or all of the mode. Refuses unknown names. */
    static List<Scenario> chosen(BenchOptions options) {
        Set<String> unknown = new TreeSet<>(options.scenarios());
        unknown.addAll(options.medians());
        all().forEach(scenario -> unknown.remove(scenario.name()));
        if (!unknown.isEmpty()) {
            throw new IllegalArgumentException("no such scenario: " + unknown + "; there are " + all().stream().map(Scenario::name).toList());
        }
        List<Scenario> chosen = all().stream().filter(scenario -> options.scenarios().isEmpty()
                ? scenario.inShortMode() || !options.brief()
                : options.scenarios().contains(scenario.name())).toList();
        if (options.tokens() && !chosen.stream().allMatch(ClosedLoop.class::isInstance)) {
            throw new IllegalArgumentException("with bench.tokens, bench.scenarios must name some of "
                + all().stream().filter(ClosedLoop.class::isInstance).map(Scenario::name).toList());
        }
        return chosen;
    }
}
