package dev.lockstep.spring.internal.startup;

import dev.lockstep.client.CallFailedException;
import dev.lockstep.client.LockstepClient;
import dev.lockstep.spring.LockstepListener;
import dev.lockstep.spring.internal.ApplicationBeans;
import dev.lockstep.spring.internal.AttributeResolver;
import dev.lockstep.spring.internal.startup.ListenerDiscovery.Listener;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Environment;

/** Declares the queues and schedules of an application. While the server is away, the application starts all the same, and can push. */
@NullMarked
public final class Declarations implements AutoCloseable {
    private static final Log LOG = LogFactory.getLog(Declarations.class);
    private static final Duration PAUSE = Duration.ofSeconds(2);
    private static final Duration RENEWAL = Duration.ofSeconds(15);

    private final LockstepClient client;
    private final ApplicationBeans beans;
    private final AttributeResolver attributes;
    private final DeclaredQueues queues;
    private final DeclaredSchedules schedules;
    private final AbandonedScheduleWarning abandoned;
    /** Null if the application has no listeners. */
    private volatile @Nullable Collection<Listener> running;
    private final Thread later = Thread.ofPlatform().name("lockstep-queues").daemon().unstarted(this::finish);
    private volatile @Nullable RuntimeException failure;

    public Declarations(LockstepClient client, ApplicationBeans beans, Environment environment) {
        this.client = client;
        this.beans = beans;
        this.attributes = new AttributeResolver(beans.factory());
        this.queues = new DeclaredQueues(client);
        this.schedules = new DeclaredSchedules(client, beans, environment);
        this.abandoned = new AbandonedScheduleWarning(client, schedules::holds);
    }

    /** Before the database is initialised: the queues that are known by then, if the server answers. */
    void declareQueuesEarly() {
        // an expression may need a bean that needs the database
        beans.declared().forEach(type -> addQueues(type, attribute -> !attributes.hasExpression(attribute)));
        if (!queues.isDone() && absence() == null) {
            sendIfAvailable(queues::declareBeforeSchedules);
        }
    }

    /** Warns of abandoned schedules that feed these listeners. The collection is a view of those that run. */
    public void watch(Collection<Listener> listeners) {
        running = listeners;
    }

    /** Throws if the server refuses something. If it is away, this goes on in the background. */
    public void declare() {
        Set<Class<?>> classes = new LinkedHashSet<>(beans.all().values());
        classes.forEach(type -> addQueues(type, attribute -> true));
        classes.forEach(schedules::add);
        if (!queues.isDone() || !schedules.isEmpty()) {
            failure = failure == null ? absence() : failure;
            if (failure == null) {
                sendIfAvailable(this::send);
            }
            failure().ifPresent(away ->
                LOG.warn("The queues " + queues.names() + " will be declared when Lockstep answers: " + away.getMessage()));
        }
        later.start();
    }

    private void addQueues(Class<?> type, Predicate<String> isResolvable) {
        try {
            ApplicationBeans.listenersOf(type).values().stream().map(LockstepListener::queue).filter(isResolvable).map(attributes::resolve)
                .filter(queue -> !queue.isEmpty()).forEach(queue -> queues.add(queue, List.of()));
            ApplicationBeans.queuesOf(type).stream().filter(queue -> isResolvable.test(queue.name())).forEach(queue -> queues
                .add(attributes.resolve(queue.name()), Stream.of(queue.options()).filter(isResolvable).map(attributes::resolve).toList()));
        } catch (IllegalArgumentException e) {
            throw new IllegalStateException("a queue of " + type.getName() + " is refused: " + e.getMessage(), e);
        }
    }

    private @Nullable RuntimeException absence() {
        try {
            client.checkHealth();
            return null;
        } catch (CallFailedException away) {
            return away;
        }
    }

    /** A healthy server may still be unavailable, for example until it has the keys for tokens. */
    private void sendIfAvailable(Runnable calls) {
        try {
            calls.run();
        } catch (RuntimeException e) {
            if (!(e.getCause() instanceof CallFailedException call && call.status() == HttpURLConnection.HTTP_UNAVAILABLE)) {
                throw e;
            }
            failure = e;
        }
    }

    private void send() {
        queues.declareBeforeSchedules();
        schedules.declare();
        if (!queues.isDone()) {
            // deletes the schedules that have left the code
            schedules.maintain();
            queues.declare();
        }
    }

    private void finish() {
        try {
            for (RuntimeException before = failure; before != null; before = failure) {
                Thread.sleep(PAUSE.toMillis());
                try {
                    send();
                    failure = null;
                } catch (RuntimeException e) {
                    failure = e;
                    if (!e.toString().equals(before.toString()) && !Thread.currentThread().isInterrupted()) {
                        LOG.error("The queues are not declared yet", e);
                    }
                }
            }
            while (maintain()) {
                Thread.sleep(RENEWAL.toMillis());
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns false when there will be nothing more to do. */
    public boolean maintain() {
        boolean goesOn = schedules.maintain();
        Collection<Listener> listeners = running;
        if (listeners != null) {
            abandoned.check(List.copyOf(listeners));
        }
        return goesOn || listeners != null;
    }

    /** Why the queues are not declared yet. */
    public Optional<Exception> failure() {
        return Optional.ofNullable(failure);
    }

    @Override
    public void close() {
        later.interrupt();
        schedules.release();
    }
}
