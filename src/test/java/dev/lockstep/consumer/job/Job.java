package dev.lockstep.consumer.job;

import dev.lockstep.queues.Queues;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.worker.spi.DeadLettered;
import dev.lockstep.worker.spi.HandlerResult;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * One call of a scripted job, in the JVM of the tests or in the server. The text of its message is {@code <run> <number> <script>}.
 *
 * <p>A script has a part for each attempt, and the last part also serves all further attempts. For example, {@code gate; throw | ok} waits
 * and fails at first, and then succeeds. Each job also writes a {@link JobRow}, except those of a cart, which must be short.
 */
public record Job(String run, int number, JobContext context) {
    /** A failure that another attempt would repeat. */
    @DeadLettered
    public static final class FinalException extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    /** Has the name of the exception of Spring's converters, which are not on every server. */
    public static final class MessageConversionException extends RuntimeException {
        private static final long serialVersionUID = 1;

        MessageConversionException() {
            super("Unrecognized token 'secret'");
        }
    }

    /** Runs the job of a message. */
    public static HandlerResult run(String text, JobContext context) throws Exception {
        String[] fields = text.split(" ", 3);
        String[] attempts = fields[2].split(" \\| ");
        return new Job(fields[0], Integer.parseInt(fields[1]), context).follow(attempts[Math.min(context.attempt(), attempts.length) - 1]);
    }

    /** Runs the jobs of a list in turn, up to the first that does not complete. */
    public static HandlerResult runAll(List<String> texts, JobContext context) throws Exception {
        for (String text : texts) {
            HandlerResult result = run(text, context);
            if (!HandlerResult.completed().equals(result)) {
                return result;
            }
        }
        return HandlerResult.completed();
    }

    private HandlerResult follow(String script) throws Exception {
        note("call", "@" + context.attempt());
        if (context.isTransactional()) {
            writeRow();
        }
        for (String command : script.split("; ")) {
            HandlerResult result = execute(command);
            if (result == null || result.kind() != HandlerResult.Kind.COMPLETED) {
                return result;
            }
        }
        if (!context.isTransactional() && !script.startsWith("cart:")) {
            writeRow();
        }
        return HandlerResult.completed();
    }

    private HandlerResult execute(String command) throws Exception {
        String[] parts = command.split(":", 2);
        String word = parts[0];
        String argument = parts.length > 1 ? parts[1] : "";
        return switch (word) {
            case "throw" -> throw new IOException("the bank is down");
            case "error" -> throw new AssertionError("an error");
            case "final" -> throw new FinalException();
            case "mapper" -> throw new MessageConversionException();
            case "null" -> null;
            case "dead" -> HandlerResult.deadLetter(argument);
            case "retry" -> new HandlerResult(HandlerResult.Kind.RETRY, Duration.ofMillis(Long.parseLong(argument)), null);
            case "snooze" -> new HandlerResult(HandlerResult.Kind.ABANDON, Duration.ofMillis(Long.parseLong(argument)), "snoozed");
            case "abandonOnce" -> isFirst(word) ? HandlerResult.abandon("not now") : HandlerResult.completed();
            case "once" -> isFirst(word) ? execute(argument) : HandlerResult.completed();
            default -> {
                act(word, argument);
                yield HandlerResult.completed();
            }
        };
    }

    private void act(String word, String argument) throws Exception {
        switch (word) {
            case "ok" -> { }
            case "gate" -> {
                note("gate", "");
                Journal.of(run).awaitGate();
            }
            case "swallowInterrupt" -> swallowInterrupt(argument.equals("keepFlag"));
            case "hang" -> {
                waitIgnoringInterrupts(() -> false);
                note("returned", "");
            }
            case "socket" -> readSilentSocket();
            case "endlessSql" -> context.withConnection(statement("select pg_sleep(300) -- " + run));
            case "own" -> context.inOwnTransaction(insertion(), () -> execute(argument));
            case "untilStopped" -> {
                waitIgnoringInterrupts(context::isStopRequested);
                if (context.isStopRequested()) {
                    note("stopped", !context.isTransactional() && context.isLeaseLost() ? " lost" : "");
                }
            }
            case "work" -> new CountDownLatch(1).await(Long.parseLong(argument), TimeUnit.MILLISECONDS);
            case "clock" -> note("clock", "@" + context.attempt() + " " + System.currentTimeMillis());
            case "throwOnce" -> {
                if (isFirst(word)) {
                    throw new IOException("the bank was down");
                }
            }
            case "cart" -> changeCart(argument);
            case "sql" -> context.withConnection(statement(argument));
            case "deposit" -> JobRow.deposit(context.entities().orElseThrow(), argument);
            case "increment" -> JobRow.increment(context.entities().orElseThrow(), argument);
            case "newTransaction" -> context.inNewTransaction(statement(argument));
            case "pushOutside" -> context.queues().commit(new Step().push(Push.to(run, number)));
            case "pushInFlush" -> {
                Queues queues = context.queues();
                JobRow.inFlush(context.entities().orElseThrow(), () -> queues.commit(new Step().push(Push.to(run, number))));
            }
            case "callbacks" -> context.synchronize(() -> note("beforeCommit", ""), () -> note("afterCommit", ""),
                () -> note("afterRollback", ""));
            case "failBeforeCommit" -> context.synchronize(Job::failInCallback, () -> { }, () -> { });
            case "failAfterCommit" -> context.synchronize(() -> { }, Job::failInCallback, () -> { });
            case "hangAfterCommit" -> context.synchronize(() -> { }, () -> waitIgnoringInterrupts(() -> false), () -> { });
            case "hangAfterRollback" -> context.synchronize(() -> { }, () -> { }, () -> waitIgnoringInterrupts(() -> false));
            default -> throw new IllegalArgumentException("unknown word " + word);
        }
    }

    /** {@code copy} notes what the order gets. {@code empty} empties the cart that the job before it has copied. */
    private void changeCart(String action) {
        if (action.equals("copy")) {
            note("order", Journal.of(run).contains("emptied " + (number + 1)) ? " empty" : " filled");
        } else {
            note("emptied", "");
        }
    }

    private void swallowInterrupt(boolean keepsFlag) {
        note("gate", "");
        try {
            Journal.of(run).awaitGate();
        } catch (InterruptedException e) {
            note("interrupted", "");
            if (keepsFlag) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Waits at the gate until it opens, or the condition holds. */
    private void waitIgnoringInterrupts(BooleanSupplier condition) {
        note("gate", "");
        boolean isOpen = false;
        while (!isOpen && !condition.getAsBoolean()) {
            try {
                isOpen = Journal.of(run).awaitGate(Duration.ofMillis(20));
            } catch (InterruptedException e) {
                note("interrupted", "");
            }
        }
    }

    /** Reads until the gate opens, and then fails. An interrupt does not end the read of a socket. */
    private void readSilentSocket() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
             Socket socket = new Socket(silent.getInetAddress(), silent.getLocalPort())) {
            socket.setSoTimeout(100);
            note("gate", "");
            while (true) {
                try {
                    throw new IOException("the silent socket has sent " + socket.getInputStream().read());
                } catch (SocketTimeoutException e) {
                    if (Journal.of(run).isOpen()) {
                        throw e;
                    }
                }
            }
        }
    }

    private static void failInCallback() {
        throw new IllegalStateException("the callback fails");
    }

    private boolean isFirst(String word) {
        boolean isFirst = !Journal.of(run).contains(word + " " + number);
        note(word, "");
        return isFirst;
    }

    void note(String kind, String suffix) {
        Journal.of(run).add(kind + " " + number + suffix);
    }

    private void writeRow() throws SQLException {
        if (context.entities().isPresent()) {
            context.entities().get().persist(new JobRow(run, number, context.attempt()));
        } else if (context.step().isPresent()) {
            Step step = context.step().get();
            step.push(run + "-rows", List.of(number, context.attempt(), System.identityHashCode(step)));
        } else {
            context.withConnection(insertion());
        }
    }

    private JobContext.SqlWork insertion() {
        return statement(
            "insert into public.consumer_row (run, job, attempt) values ('" + run + "', " + number + ", " + context.attempt() + ")");
    }

    static JobContext.SqlWork statement(String sql) {
        return connection -> {
            try (Statement statement = connection.createStatement()) {
                statement.execute(sql);
            }
        };
    }
}
