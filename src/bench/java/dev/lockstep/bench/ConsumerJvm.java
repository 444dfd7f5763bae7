package dev.lockstep.bench;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.lockstep.testing.TestDatabase;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Consumers in a JVM of their own. They warm up, and then take one turn for each byte of their standard input. */
@NullMarked
final class ConsumerJvm implements AutoCloseable {
    private static final String DONE = "Turn done: ";
    private static final ObjectMapper JSON = new ObjectMapper();

    enum Work { WORK_QUEUE, ONE_PARTITION, SOME_LONG_JOBS, JOBS_OF_20_MS, TRANSACTIONAL_LISTENER, TRANSACTIONAL_HANDLER }

    record Turn(long jobs, double seconds, Usage usage) {
    }

    private interface Turns {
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
        String line = process.inputReader().lines().peek(System.out::println).filter(text -> text.startsWith(DONE)).findFirst()
            .orElseThrow(() -> new IOException("The consumers have ended"));
        Turn done = JSON.readValue(line.substring(DONE.length()), Turn.class);
        return new Totals(done.jobs(), done.jobs(), done.seconds(), new Latencies(), done.usage());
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
        Turns turns = switch (Work.valueOf(arguments[0])) {
            case WORK_QUEUE -> plain(bench, PlainScenario.CLIENT);
            case ONE_PARTITION -> plain(bench, PlainScenario.PARTITION);
            case SOME_LONG_JOBS -> plain(bench, LongJobs.SOME);
            case JOBS_OF_20_MS -> plain(bench, LongJobs.ALL);
            case TRANSACTIONAL_LISTENER -> transactional(bench, SpringJobs.single(bench, "jobs_spring"));
            case TRANSACTIONAL_HANDLER -> transactional(bench, new HandlerJobs(bench, "jobs_single", 0));
        };
        WarmUp.run(bench, arguments[0], turns::take);
        while (System.in.read() >= 0) {
            Totals done = turns.take(bench.options().slice());
            System.out.println(DONE + JSON.writeValueAsString(new Turn(done.items(), done.seconds(), done.usage())));
        }
        System.exit(0);
    }

    private static Turns plain(Bench bench, PlainJobs.Side side) {
        return length -> PlainScenario.turn(bench, side, length);
    }

    private static Turns transactional(Bench bench, Jobs jobs) throws SQLException {
        JobTurns turns = new JobTurns(bench, jobs);
        return length -> {
            Totals done = turns.turn(length);
            turns.check();
            return done;
        };
    }
}
