package dev.lockstep.bench;

import dev.lockstep.testing.TestDatabase;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Consumers in a JVM of their own. They warm up, and then take one turn for each byte of their standard input. */
@NullMarked
final class ConsumerJvm implements AutoCloseable {
    private static final String DONE = "Turn done: ";

    enum Work { SPRING_LISTS, BATCHED_ACKS, DB_SCHEDULER, ARTEMIS, WORK_QUEUE, ONE_PARTITION, SOME_LONG_JOBS }

    private interface Turn {
        Totals take(Duration length) throws Exception;
    }

    private final Process process;

    ConsumerJvm(Bench bench, Work work, List<String> jvmOptions, String classPath) throws IOException {
        List<String> line = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-cp", classPath));
        line.addAll(jvmOptions);
        System.getProperties().stringPropertyNames().stream().filter(name -> name.matches("(bench|test)\\..*"))
            .forEach(name -> line.add("-D" + name + "=" + System.getProperty(name)));
        line.addAll(List.of(ConsumerJvm.class.getName(), work.name(), Integer.toString(bench.httpPort()),
            Integer.toString(bench.postgres().port()), bench.postgres().password(), Long.toString(bench.serverPid()),
            Long.toString(bench.postmasterPid())));
        process = new ProcessBuilder(line).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    }

    Totals turn() throws IOException {
        process.getOutputStream().write(0);
        process.getOutputStream().flush();
        String[] figures = process.inputReader().lines().peek(System.out::println).filter(line -> line.startsWith(DONE)).findFirst()
            .orElseThrow(() -> new IOException("The consumers have ended")).substring(DONE.length()).split(" ", -1);
        long jobs = Long.parseLong(figures[0]);
        return new Totals(jobs, jobs, Double.parseDouble(figures[1]), new Latencies(), new Usage(0, Double.parseDouble(figures[2]), 0, 0));
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }

    public static void main(String[] arguments) throws Exception {
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
            failure.printStackTrace();
            System.exit(1);
        });
        Bench bench = new Bench(BenchOptions.of(System::getProperty), Integer.parseInt(arguments[1]),
            TestDatabase.at(Integer.parseInt(arguments[2]), arguments[3]), Long.parseLong(arguments[4]), Long.parseLong(arguments[5]));
        String name = "jobs_" + ProcessHandle.current().pid();
        Turn turn = switch (Work.valueOf(arguments[0])) {
            case SPRING_LISTS -> new JobTurns(bench, SpringJobs.lists(bench, name, 16))::turn;
            case BATCHED_ACKS -> length -> PlainScenario.turn(bench, PlainScenario.BATCHED, length);
            case WORK_QUEUE -> length -> PlainScenario.turn(bench, PlainScenario.CLIENT, length);
            case ONE_PARTITION -> length -> PlainScenario.turn(bench, PlainScenario.PARTITION, length);
            case SOME_LONG_JOBS -> length -> PlainScenario.turn(bench, SomeLongJobs.SIDE, length);
            case DB_SCHEDULER -> peer("SchedulerJobs", bench, name);
            case ARTEMIS -> peer("ArtemisJobs", bench, name);
        };
        WarmUp.run(bench, bench.options().firstWarmUp(), turn::take);
        while (System.in.read() >= 0) {
            Totals done = turn.take(bench.options().slice());
            System.out.println(DONE + done.items() + " " + done.seconds() + " " + done.usage().databaseCpu());
        }
        System.exit(0);
    }

    /** A peer's tables have fixed names, so it gets its own database. */
    private static Turn peer(String type, Bench shared, String database) throws Exception {
        shared.execute("create database " + database);
        String url = "jdbc:postgresql://localhost:%d/%s?password=%s".formatted(shared.postgres().port(), database,
            shared.postgres().password());
        Bench bench = new Bench(shared.options(), shared.httpPort(), TestDatabase.at(url), shared.serverPid(), shared.postmasterPid());
        return new JobTurns(bench, JobScenario.peer(type, 0).open(bench))::turn;
    }
}
