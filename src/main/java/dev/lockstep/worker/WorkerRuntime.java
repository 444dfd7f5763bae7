package dev.lockstep.worker;

import dev.lockstep.hold.HandlerQueue;
import dev.lockstep.hold.HeldMessages;
import dev.lockstep.hold.LeaseRenewals;
import dev.lockstep.hold.LeaseService;
import dev.lockstep.internal.JmsQueues;
import dev.lockstep.internal.SlotTurns;
import dev.lockstep.internal.payara.ObserverFlush;
import dev.lockstep.platform.cell.Cell;
import dev.lockstep.platform.cell.ServerWide;
import dev.lockstep.platform.configuration.Setting;
import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.deployment.ApplicationStart;
import dev.lockstep.platform.deployment.StartPhase;
import dev.lockstep.platform.deployment.PayaraSessions;
import dev.lockstep.platform.metrics.ConnectionPool;
import dev.lockstep.pop.ReleaseRetries;
import dev.lockstep.pull.Pulls;
import dev.lockstep.schedule.AbandonedScheduleWarning;
import dev.lockstep.schedule.ScheduleDefinition;
import dev.lockstep.schedule.ScheduleJob;
import dev.lockstep.worker.spi.DeployedHandler;
import dev.lockstep.worker.spi.HandlerDeployment;
import dev.lockstep.worker.spi.HandlerHost;
import dev.lockstep.worker.spi.HandlerRegistration.Selecting;
import dev.lockstep.worker.spi.ListAdapter;
import dev.lockstep.worker.spi.Workers;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.BeforeDestroyed;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Typed;
import jakarta.inject.Inject;
import jakarta.interceptor.Interceptor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Starts and stops the handlers of all deployments on this node. They work for the default tenant, and so for the first cell. Other
 * deployments call this class in threads of their own.
 */
@ApplicationScoped
@Typed({WorkerRuntime.class, Workers.class})
public class WorkerRuntime extends HandlerHost {
    private static final System.Logger LOG = System.getLogger(WorkerRuntime.class.getName());
    /** How long interrupted handlers may take to return. */
    private static final Duration INTERRUPT_TIMEOUT = Duration.ofSeconds(2);
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    /** The handlers that were put into Lockstep's own WAR. */
    @ServerWide
    @ApplicationScoped
    @Typed(OwnHandlers.class)
    public static class OwnHandlers extends HandlerDeployment {
    }

    /** A deployment whose handlers and schedules wait until its application has started. */
    private record Waiting(ApplicationStart start, List<ScheduleDefinition> schedules) {
    }

    @Inject
    private TransactionalMode transactional;
    @Inject
    private RegularMode regular;
    @Inject
    private HandlerSettlementService steps;
    @Inject
    private HandlerSqlRepository sql;
    @Inject
    private HandlerMetrics metrics;
    @Inject
    private OwnTransactions ownTransactions;
    @Inject
    private WorkerThreads threads;
    @Inject
    private HandlerQueue.Factory queues;
    @Inject
    private ScheduleJob scheduling;
    @Inject
    private AbandonedScheduleWarning abandonedSchedules;
    @Inject
    private DeclaredQueues declared;
    @Inject
    private HeldMessages messages;
    @Inject
    private LeaseService leases;
    @Inject
    private LeaseRenewals renewals;
    @Inject
    private ReleaseRetries releases;
    @Inject
    private WorkerTransactionService transaction;
    @Inject
    private Pulls pulls;
    @Inject
    private ConnectionPool connections;
    @Inject
    private Settings settings;
    private final Map<HandlerDeployment, List<Worker>> deployed = new HashMap<>();
    private final Map<HandlerDeployment, Waiting> waiting = new ConcurrentHashMap<>();
    private final HandlerGroups groups = new HandlerGroups();
    private final SlotTurns sharedTurns = new SlotTurns(System::nanoTime);
    private final SharingNotice sharingNotice = new SharingNotice(System::nanoTime);
    /** As of the latest start or change. A server that is stopping may not tell it any more. */
    private int poolMax;
    private String lastRefusal;

    /** Runs before the handlers of this deployment are found. */
    void start(@Observes @Priority(Interceptor.Priority.APPLICATION) @Initialized(ApplicationScoped.class) Object started) {
        if (Cell.current().isFirst()) {
            abandonedSchedules.follow(() -> all().stream().filter(worker -> worker.isStarted() && worker.hasApplicationStarted())
                .map(Worker::plan).map(plan -> new AbandonedScheduleWarning.Reader(plan.name(), plan.queue(), plan.group())).toList());
            ObserverFlush.install(PayaraSessions::flush);
            open();
        }
    }

    /** Runs before anything else of the application stops. */
    void end(@Observes @Priority(Interceptor.Priority.LIBRARY_BEFORE) @BeforeDestroyed(ApplicationScoped.class) Object stopping) {
        if (!Cell.current().isFirst()) {
            return;
        }
        waiting.clear();
        stop(all());
        close();
        ObserverFlush.uninstall();
        scheduling.releaseAll();
        synchronized (this) {
            deployed.clear();
        }
    }

    @Override
    protected void deploy(HandlerDeployment deployment, List<DeployedHandler> handlers) {
        Cell.first().run(() -> deployInCell(deployment, handlers));
    }

    private void deployInCell(HandlerDeployment deployment, List<DeployedHandler> handlers) {
        // a failed predecessor must not count against the pool
        checkStarts();
        Worker.Services services = new Worker.Services(transactional, regular,
            new MessageSource.Services(messages, leases, renewals, releases, transaction, pulls),
            new HandlerCall.Services(steps, sql, metrics, ownTransactions), threads,
            Cell.bound(threads::isSuspended)::get, sharedTurns);
        List<Worker> workers = handlers.stream().map(handler -> {
            HandlerPlan plan = HandlerPlan.of(handler.type(), handler.options(), handler.handler() instanceof ListAdapter);
            HandlerQueue queue = queues.of(plan.queue(), plan.group(), plan.fromStart(), plan.batch(), plan.leaseSeconds(), plan.where());
            Object code = handler.handler() instanceof Selecting selecting ? selecting.handler() : handler.handler();
            HandlerQueue read = code instanceof JmsQueues.Bean ? queue.ofJms() : queue;
            read.onNewQueue(id -> declared.follow(plan.queue(), id));
            return new Worker(handler, plan, read, services);
        }).toList();
        List<ScheduleDefinition> schedules = handlers.stream().filter(handler -> handler.schedule() != null).map(HandlerPlan::schedule).toList();
        List<Worker> starting = workers.stream().filter(worker -> worker.plan().startsOnDeployment()).toList();
        List<DeclaredQueues.Declared> declarations = declared.declare(nameOf(deployment), queuesOf(deployment), schedules);
        ApplicationStart start = ApplicationStart.of(classLoaderOf(deployment));
        markStarted(starting, () -> {
            groups.add(deployment, start, workers);
            deployed.put(deployment, workers);
            declared.keep(deployment, declarations);
            waiting.put(deployment, new Waiting(start, schedules));
        });
        handlers.forEach(HandlerWarnings::checkNames);
        handlers.forEach(handler -> HandlerWarnings.of(handler).forEach(text -> LOG.log(System.Logger.Level.WARNING, text)));
        starting.forEach(Worker::open);
        checkStarts();
    }

    /** Asks the server, because no event follows a whole application's start, and the beans of a failed one may never be told to end. */
    private void checkStarts() {
        Function<ApplicationStart, StartPhase> phases = ApplicationStart.phases();
        waiting.forEach((deployment, one) -> {
            switch (phases.apply(one.start())) {
                case STARTED -> admit(deployment, one);
                case FAILED -> discardFailed(deployment);
                case STARTING -> { }
            }
        });
    }

    private synchronized void admit(HandlerDeployment deployment, Waiting one) {
        if (waiting.remove(deployment, one)) {
            scheduling.declare(nameOf(deployment), one.schedules());
            deployed.get(deployment).forEach(Worker::noteApplicationStart);
            logStart(deployed.get(deployment));
            endUnusedThreads();
        }
    }

    private void discardFailed(HandlerDeployment deployment) {
        discard(deployment);
        LOG.log(System.Logger.Level.INFO, "The deployment of {0} has failed, so it takes no messages", nameOf(deployment));
    }

    /** Marks all of the workers as started or none, so that handlers that start at the same time share the connection pool's limit. */
    private synchronized void markStarted(List<Worker> starting, Runnable whenAllowed) {
        List<Worker> added = starting.stream().filter(worker -> !worker.isStarted()).toList();
        try {
            requirePool(Stream.concat(all().stream().filter(Worker::isStarted), added.stream()).toList(), Worker::plan);
        } catch (IllegalStateException e) {
            // the adapter tries its beans again and again
            if (!e.getMessage().equals(lastRefusal)) {
                LOG.log(System.Logger.Level.ERROR, "Handlers do not start: " + e.getMessage());
            }
            lastRefusal = e.getMessage();
            throw e;
        }
        lastRefusal = null;
        whenAllowed.run();
        added.forEach(Worker::markStarted);
        divideThePool();
        if (!added.isEmpty() || !waiting.isEmpty()) {
            threads.start(this::resume, this::checkStarts);
        }
    }

    private void resume() {
        all().forEach(Worker::resume);
        if (waiting.isEmpty()) {
            sharingNotice.due().ifPresent(text -> LOG.log(System.Logger.Level.INFO, text));
        }
    }

    private void requirePool(List<Worker> workers, Function<Worker, HandlerPlan> plan) {
        poolMax = connections.use().map(ConnectionPool.Use::max).orElseGet(() -> (int) settings.number(Setting.POOL_MAX));
        HandlerPlan.requirePool(workers.stream().filter(worker -> !worker.sharesPool()).map(plan).toList(),
            workers.stream().filter(Worker::sharesPool).map(plan).toList(), poolMax);
    }

    /** Follows each start, stop and change of concurrency. */
    private synchronized void divideThePool() {
        List<Worker> started = all().stream().filter(Worker::isStarted).toList();
        PoolRule rule = HandlerPlan.poolRule(started.stream().filter(worker -> !worker.sharesPool()).map(Worker::plan).toList(),
            started.stream().filter(Worker::sharesPool).map(Worker::plan).toList(), poolMax);
        sharedTurns.setLimit(rule.needsTurns() ? rule.turns() : SlotTurns.UNLIMITED);
        sharingNotice.follow(rule);
    }

    @Override
    public void setConcurrency(Class<?> handler, int concurrency) {
        Cell.first().run(() -> changeConcurrency(handler, concurrency));
    }

    private synchronized void changeConcurrency(Class<?> handler, int concurrency) {
        List<Worker> changed = of(handler);
        requirePool(all().stream().filter(worker -> worker.isStarted() || changed.contains(worker)).toList(),
            worker -> changed.contains(worker) ? worker.plan().withConcurrency(concurrency) : worker.plan());
        changed.forEach(worker -> worker.setConcurrency(concurrency));
        divideThePool();
        changed.forEach(Worker::resume);
    }

    private static void logStart(List<Worker> workers) {
        workers.stream().filter(worker -> worker.isStarted() && worker.hasApplicationStarted()).map(Worker::plan).forEach(plan ->
            LOG.log(System.Logger.Level.INFO, "The handler {0} handles messages of the queue {1}", plan.name(), plan.queue()));
    }

    @Override
    protected void undeploy(HandlerDeployment deployment) {
        List<Worker> workers;
        boolean wasAdmitted;
        synchronized (this) {
            workers = deployed.remove(deployment);
            groups.remove(deployment);
            Cell.first().run(() -> declared.forget(deployment));
            wasAdmitted = waiting.remove(deployment) == null;
        }
        if (workers != null) {
            Cell.first().run(() -> {
                stop(workers);
                if (wasAdmitted) {
                    scheduling.release(nameOf(deployment));
                }
            });
        }
    }

    @Override
    public void start(Class<?> handler) {
        List<Worker> stopped = of(handler).stream().filter(worker -> !worker.isStarted()).toList();
        Cell.first().run(() -> {
            markStarted(stopped, () -> { });
            stopped.forEach(Worker::open);
            logStart(stopped);
        });
    }

    @Override
    public void stop(Class<?> handler) {
        Cell.first().run(() -> stop(of(handler)));
    }

    private List<Worker> of(Class<?> handler) {
        List<Worker> workers = all().stream().filter(worker -> worker.type().equals(handler)).toList();
        if (workers.isEmpty()) {
            throw new IllegalArgumentException("no handler " + handler.getName() + " is deployed");
        }
        return workers;
    }

    /** Asks the handlers to stop and waits for them. Those that do not return in time are interrupted, and their messages released. */
    private void stop(List<Worker> workers) {
        workers.forEach(Worker::requestStop);
        if (!areIdleWithin(workers, Duration.ofMillis(settings.number(Setting.WORKER_STOP_TIMEOUT_MS)))) {
            workers.forEach(Worker::abandonCalls);
            if (!areIdleWithin(workers, INTERRUPT_TIMEOUT)) {
                workers.stream().filter(worker -> !worker.isIdle()).forEach(worker -> LOG.log(System.Logger.Level.WARNING,
                    "the handler {0} does not return; its messages are delivered again", worker.plan().name()));
            }
        }
        workers.forEach(worker -> worker.log().finish(worker.plan().name()));
        endUnusedThreads();
        divideThePool();
    }

    private synchronized void endUnusedThreads() {
        if (waiting.isEmpty() && all().stream().noneMatch(Worker::isStarted)) {
            threads.end();
        }
    }

    private static boolean areIdleWithin(List<Worker> workers, Duration limit) {
        long end = System.nanoTime() + limit.toNanos();
        while (!workers.stream().allMatch(Worker::isIdle)) {
            if (System.nanoTime() - end >= 0) {
                return false;
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
        return true;
    }

    /** What each handler of this node does. */
    public List<HandlerActivity.Report> reports() {
        return all().stream().map(Worker::report).toList();
    }

    /** Which beans hold the turns, if another has long waited for one. */
    public Optional<TurnShortage> shortageOfTurns() {
        return sharedTurns.longWait().map(TurnShortage::of);
    }

    private synchronized List<Worker> all() {
        List<Worker> all = new ArrayList<>();
        deployed.values().forEach(all::addAll);
        return all;
    }
}
