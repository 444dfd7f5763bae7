package dev.lockstep.bench;

import dev.lockstep.testing.TestDatabase;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Consumers in a JVM of their own. They warm up, and then take one turn for each byte of their standard input. */
@NullMarked
final class ConsumerJvm implements AutoCloseable {
    private static final String DONE = "Turn done: ";

    enum Work { WORK_QUEUE, ONE_PARTITION, SOME_LONG_JOBS }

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
        PlainJobs.Side side = switch (Work.valueOf(arguments[0])) {
            case WORK_QUEUE -> PlainScenario.CLIENT;
            case ONE_PARTITION -> PlainScenario.PARTITION;
            case SOME_LONG_JOBS -> SomeLongJobs.SIDE;
        };
        WarmUp.run(bench, bench.options().firstWarmUp(), length -> PlainScenario.turn(bench, side, length));
        while (System.in.read() >= 0) {
            Totals done = PlainScenario.turn(bench, side, bench.options().slice());
            System.out.println(DONE + done.items() + " " + done.seconds() + " " + done.usage().databaseCpu());
        }
        System.exit(0);
    }
}
