package dev.lockstep.bench;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.lockstep.testing.TestDatabase;
import java.io.IOException;
import java.util.Arrays;
import org.jspecify.annotations.NullMarked;

/**
 * Consumers in a JVM of their own, which stays warm from one kind of work to the next. It follows the lines of its standard input: the name
 * of a {@link Work}, which it warms up, then any number of turns, and then the work's end.
 */
@NullMarked
final class ConsumerJvm implements AutoCloseable {
    private static final String TURN = "turn";
    private static final String END = "end";
    private static final String DONE = "Done: ";
    private static final ObjectMapper JSON = new ObjectMapper();

    record Turn(long operations, long items, double seconds, long[] latencies, Usage usage) {
    }

    private final Process process;

    ConsumerJvm(Bench bench, String classPath) throws IOException {
        process = Jvm.with(classPath, ConsumerJvm.class.getName(), Integer.toString(bench.httpPort()),
            Integer.toString(bench.postgres().port()), bench.postgres().password(), Long.toString(bench.serverPid()),
            Long.toString(bench.postmasterPid())).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    }

    /** Returns at once, so that two sides can warm up at the same time. */
    void begin(Work work) throws IOException {
        send(work.name());
    }

    void awaitWarm() throws IOException {
        answer();
    }

    Totals turn() throws IOException {
        send(TURN);
        Turn done = JSON.readValue(answer(), Turn.class);
        Latencies latencies = new Latencies();
        Arrays.stream(done.latencies()).forEach(latencies::add);
        return new Totals(done.operations(), done.items(), done.seconds(), latencies, done.usage());
    }

    /** Throws if the work's checks fail. */
    void end() throws IOException {
        send(END);
        answer();
    }

    private void send(String line) throws IOException {
        process.outputWriter().append(line).append('\n').flush();
    }

    private String answer() throws IOException {
        for (String line = process.inputReader().readLine(); line != null; line = process.inputReader().readLine()) {
            if (line.startsWith(DONE)) {
                return line.substring(DONE.length());
            }
            System.out.println(line);
        }
        throw new IOException("The consumers have ended");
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
        Bench bench = new Bench(BenchOptions.of(System::getProperty), Integer.parseInt(arguments[0]),
            TestDatabase.at(Integer.parseInt(arguments[1]), arguments[2]), Long.parseLong(arguments[3]), Long.parseLong(arguments[4]));
        for (String work = IO.readln(); work != null; work = IO.readln()) {
            serve(bench, Work.valueOf(work));
        }
        System.exit(0);
    }

    private static void serve(Bench bench, Work work) throws Exception {
        Work.Turns turns = work.open(bench);
        WarmUp.run(bench, work.name(), turns.turn()::take);
        System.out.println(DONE);
        while (TURN.equals(IO.readln())) {
            Totals done = turns.turn().take(bench.options().slice());
            System.out.println(DONE + JSON.writeValueAsString(
                new Turn(done.operations(), done.items(), done.seconds(), done.latencies().toArray(), done.usage())));
        }
        turns.end().close();
        System.out.println(DONE);
    }
}
