package dev.lockstep.bench;

import dev.lockstep.bench.Way.Shape;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** The rows of {@link ConsumersBenchmark}. Those with a push in SQL come last, because it makes the server poll more often. */
@NullMarked
enum Work {
    STEP, STEP_LISTS, STEP_WITH_KEYS, LONE_STEP, LONE_APPLY, JMS_AUTO, JMS_DUPS_OK, BEAN_DUPS_OK, BEAN_DUPS_OK_WORK_QUEUE,
    WORK_QUEUE, ONE_PARTITION, SOME_LONG_JOBS, JOBS_OF_20_MS, TRANSACTIONAL_HANDLER, TRANSACTIONAL_LISTENER;

    private static final String BEAN = "bean-dups-ok";

    interface Turn {
        Totals take(Duration length) throws Exception;
    }

    /** @param end checks what the turns have not checked, and frees what they have shared */
    record Turns(Turn turn, AutoCloseable end) {
    }

    /** The bean that the server needs for it. */
    Optional<Beans.Bean> bean() {
        return switch (this) {
            case BEAN_DUPS_OK, BEAN_DUPS_OK_WORK_QUEUE ->
                Optional.of(new Beans.Bean(shapeOfBean().queueOf(BEAN), shapeOfBean().threads, Beans.Acks.DUPS_OK));
            default -> Optional.empty();
        };
    }

    private Shape shapeOfBean() {
        return this == BEAN_DUPS_OK ? Shape.PARTITION_1 : Shape.WORK_1;
    }

    Turns open(Bench bench) throws Exception {
        return switch (this) {
            case STEP -> steps(bench, StepLoad.SINGLE, StepTurns::backlog);
            case STEP_LISTS -> steps(bench, StepLoad.LISTS, StepTurns::backlog);
            case STEP_WITH_KEYS -> steps(bench, StepLoad.WITH_KEYS, StepTurns::backlog);
            case LONE_STEP -> steps(bench, StepLoad.LONE, StepTurns::backlog);
            case LONE_APPLY -> steps(bench, StepLoad.LONE, StepTurns::commits);
            case JMS_AUTO -> plain(bench, JmsPlainJobs.AUTO);
            case JMS_DUPS_OK -> plain(bench, JmsPlainJobs.DUPS_OK);
            case BEAN_DUPS_OK, BEAN_DUPS_OK_WORK_QUEUE -> deployed(bench, shapeOfBean());
            case WORK_QUEUE -> plain(bench, PlainScenario.CLIENT);
            case ONE_PARTITION -> plain(bench, PlainScenario.PARTITION);
            case SOME_LONG_JOBS -> plain(bench, LongJobs.SOME);
            case JOBS_OF_20_MS -> plain(bench, LongJobs.ALL);
            case TRANSACTIONAL_HANDLER -> transactional(bench, new HandlerJobs(bench, "jobs_single", 0));
            case TRANSACTIONAL_LISTENER -> transactional(bench, SpringJobs.single(bench, "jobs_spring"));
        };
    }

    private static Turns steps(Bench bench, StepLoad load, StepTurns.Kind kind) {
        StepTurns turns = new StepTurns(bench, new ClientSteps(bench, load), load);
        return new Turns(length -> kind.take(turns, length), turns::check);
    }

    private static Turns plain(Bench bench, PlainJobs.Side side) {
        return new Turns(length -> PlainScenario.turn(bench, side, length), side::close);
    }

    private static Turns deployed(Bench bench, Shape shape) throws Exception {
        Backlogs backlogs = new Backlogs(bench, shape.queueOf(BEAN), shape, ConsumingWays.DEPLOYED);
        return new Turns(length -> backlogs.take(Jobs.PAYLOAD, length), backlogs::close);
    }

    private static Turns transactional(Bench bench, Jobs jobs) throws SQLException {
        JobTurns turns = new JobTurns(bench, jobs);
        return new Turns(turns::turn, () -> {
            turns.check();
            jobs.close();
        });
    }
}
