package dev.lockstep.model;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.append.DelayedMessageService;
import dev.lockstep.bundle.BundleJob;
import dev.lockstep.message.PartitionName;
import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.database.DatabaseFailure;
import dev.lockstep.platform.database.Planner;
import dev.lockstep.platform.job.PeriodicJob.Run;
import dev.lockstep.platform.json.BackgroundMemory;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.platform.wake.AfterCommit;
import dev.lockstep.retention.RetentionService;
import dev.lockstep.step.Push;
import dev.lockstep.testing.Json;
import dev.lockstep.worker.spi.HandlerContext;
import dev.lockstep.worker.spi.HandlerRegistration;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.Message;
import dev.lockstep.worker.spi.MessageHandler;
import dev.lockstep.worker.spi.Mode;
import dev.lockstep.worker.spi.Subscribe;
import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.inject.Inject;
import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.awaitility.Awaitility;

/** Does for a history what only code in the server can: runs the periodic jobs for one partition at once, and runs a handler. */
@WebServlet(InsideServer.PATH + "*")
public class InsideServer extends HttpServlet {
    static final String PATH = "/model/";
    static final long RETRY_MINUTES = 30;
    static final int PATIENCE_SECONDS = 30;

    @Inject
    private DelayedMessageService delayed;
    @Inject
    private RetentionService retention;
    @Inject
    private Planner planner;
    @Inject
    private CrowdedSender crowdedSender;
    @Inject
    private BeanManager beans;
    @Inject
    private AfterCommit afterCommit;
    @Resource(lookup = "java:comp/TransactionSynchronizationRegistry")
    private TransactionSynchronizationRegistry transaction;

    private final Map<String, Puppet> handlers = new ConcurrentHashMap<>();
    private final Map<String, ListPuppet> listHandlers = new ConcurrentHashMap<>();

    @Override
    protected void doPost(HttpServletRequest request, HttpServletResponse response) throws IOException, ServletException {
        JsonNode body = Json.read(new String(request.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
        try {
            String answer = Json.write(answer(request.getPathInfo().substring(1), name -> body.path(name).asText()));
            response.getWriter().write(answer);
        } catch (ReflectiveOperationException | InterruptedException e) {
            throw new ServletException(e);
        }
    }

    private Object answer(String what, UnaryOperator<String> parameter) throws ReflectiveOperationException, InterruptedException {
        String queue = parameter.apply("queue");
        return switch (what) {
            case "functions" -> useFunctions(parameter.apply("on"));
            case "append" -> append(new PartitionName(queue, parameter.apply("partition")));
            case "retain" -> retention.deleteFrom(Long.parseLong(parameter.apply("partitionId")), 10_000);
            case "look" -> wakeBundleJob();
            case "relay" -> crowdedSender.push(queue, Json.read(parameter.apply("items")));
            case "start" -> {
                handlers.put(queue, new Puppet(parameter));
                yield handlers.get(queue).nextCall();
            }
            case "next" -> handlers.get(queue).answer(parameter).nextCall();
            case "last" -> handlers.remove(queue).stopAfter(parameter);
            case "startLists" -> {
                listHandlers.put(queue, new ListPuppet(parameter, afterCommit, transaction));
                yield listHandlers.get(queue).nextTransaction();
            }
            case "nextTransaction" -> listHandlers.get(queue).goOn().nextTransaction();
            case "stopLists" -> listHandlers.remove(queue).stop();
            default -> throw new IllegalArgumentException(what);
        };
    }

    /** Sets what {@code LOCKSTEP_PG_PLANNER_SETTINGS} sets at a start, which saves a second server. */
    private boolean useFunctions(String on) throws ReflectiveOperationException {
        Method configure = Planner.class.getDeclaredMethod("configure", Settings.class);
        configure.setAccessible(true);
        configure.invoke(planner, Settings.of(Map.of("LOCKSTEP_PG_PLANNER_SETTINGS", on)));
        return planner.makesSettings();
    }

    /** Ends the pause of the job, which then runs in its own thread. The injected proxy would not have the field. */
    private boolean wakeBundleJob() throws ReflectiveOperationException {
        Field latest = BundleJob.class.getDeclaredField("latest");
        latest.setAccessible(true);
        ((Run) latest.get(beans.getContext(ApplicationScoped.class).get(beans.resolve(beans.getBeans(BundleJob.class))))).repeat();
        return true;
    }

    private int append(PartitionName partition) {
        try {
            return BackgroundMemory.forJob(memory -> delayed.append(Caller.DEFAULT_TENANT, List.of(partition), memory));
        } catch (RuntimeException e) {
            if (DatabaseFailure.of(e) == DatabaseFailure.LOCKED) {
                return 0; // by the job, and the history asks again
            }
            throw e;
        }
    }

    /** The options of all handlers, and one more. */
    static Map<String, Object> options(UnaryOperator<String> parameter, String name, Object value) {
        String group = parameter.apply("group");
        long delay = TimeUnit.MINUTES.toMillis(RETRY_MINUTES);
        return Map.of("queue", parameter.apply("queue"), "group", group.equals("__QUEUE_MODE__") ? "" : group,
            "where", parameter.apply("where"), "subscription", Subscribe.ALL, "delayMillis", delay, "maxDelayMillis", delay, name, value);
    }

    /** The work of all handlers is a push to the ledger. Returns the message as a pop would. */
    static Object work(UnaryOperator<String> parameter, Message message, HandlerContext context) {
        context.push(Push.to(parameter.apply("ledger"), parameter.apply("group") + "/" + message.partition() + "/" + message.offset()));
        return Map.of("partition", message.partition(), "offset", message.offset(), "transactionId", message.transactionId(),
            "data", message.as(Map.class), "deliveryAttempt", context.attempt());
    }

    static HandlerResult result(String status, String delayMinutes, String error) {
        return switch (status) {
            case "completed" -> HandlerResult.completed();
            case "failed" -> HandlerResult.retry(Duration.ofMinutes(Long.parseLong(delayMinutes)));
            case "retry" -> delayMinutes.matches("\\d+") ? HandlerResult.snooze(Duration.ofMinutes(Long.parseLong(delayMinutes)))
                : HandlerResult.abandon(error);
            case "dlq" -> HandlerResult.deadLetter(error);
            default -> throw new IllegalStateException(error);
        };
    }

    /** A handler that reports each call, and waits to be told its result. */
    private static final class Puppet implements MessageHandler<Message> {
        private final BlockingQueue<Object> calls = new LinkedBlockingQueue<>();
        private final BlockingQueue<Callable<HandlerResult>> results = new LinkedBlockingQueue<>();
        private final UnaryOperator<String> start;
        private final HandlerRegistration registration;
        private volatile boolean stops;

        Puppet(UnaryOperator<String> parameter) {
            start = parameter;
            registration = HandlerRegistration.start(Puppet.class, options(parameter, "mode", Mode.valueOf(parameter.apply("mode"))), this);
        }

        @Override
        public HandlerResult onMessage(Message message, HandlerContext context) throws Exception {
            calls.add(work(start, message, context));
            Callable<HandlerResult> result = results.take();
            if (stops) {
                Awaitility.await().dontCatchUncaughtExceptions().pollInSameThread().pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofMillis(1)).until(context::isStopRequested);
            }
            return result.call();
        }

        /** Empty if none comes. */
        Object nextCall() throws InterruptedException {
            return Objects.requireNonNullElse(calls.poll(PATIENCE_SECONDS, TimeUnit.SECONDS), Map.of());
        }

        Puppet answer(UnaryOperator<String> parameter) {
            results.add(() -> result(parameter.apply("result"), parameter.apply("delay"), parameter.apply("error")));
            return this;
        }

        /** Returns when the result is committed, with the calls that nobody has asked for. */
        List<Object> stopAfter(UnaryOperator<String> parameter) {
            stops = true;
            answer(parameter);
            results.add(() -> HandlerResult.abandon("a call after the last one"));
            registration.close();
            return new ArrayList<>(calls);
        }
    }
}
