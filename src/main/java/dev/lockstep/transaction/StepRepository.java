package dev.lockstep.transaction;

import dev.lockstep.ack.AckState;
import dev.lockstep.ack.CursorRepository;
import dev.lockstep.append.Appends;
import dev.lockstep.append.Appends.Locking;
import dev.lockstep.append.Origin;
import dev.lockstep.cursor.CursorLockRepository.NamedCursor;
import dev.lockstep.group.GroupRepository;
import dev.lockstep.group.Registration;
import dev.lockstep.group.SubscriptionMode;
import dev.lockstep.kv.KvRepository;
import dev.lockstep.kv.KvState;
import dev.lockstep.message.MessageRepository;
import dev.lockstep.message.NewMessage;
import dev.lockstep.message.PartitionName;
import dev.lockstep.message.PushState;
import dev.lockstep.platform.configuration.Setting;
import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.database.Columns;
import dev.lockstep.platform.database.Newest;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.SqlArray;
import dev.lockstep.step.Ack;
import dev.lockstep.step.KeyOperation;
import dev.lockstep.step.Position;
import dev.lockstep.step.Timer;
import dev.lockstep.timer.TimerRepository;
import dev.lockstep.timer.TimerState;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Locks everything that steps touch, and loads the state to decide on, in one round trip. The lock order is cursors, keys, timers, partitions:
 * a handler has its cursor before it does anything, and the rows that most calls need are locked for the shortest time.
 */
@ApplicationScoped
public class StepRepository extends PipelineRepository {
    /** The ids of the queues and partitions that positions name, in their order; null for a name that does not exist. */
    private static final String POSITION_TARGETS = """
        select q.id as queue_id, p.id as partition_id
        from unnest(?, ?) with ordinality as a (queue, partition, place)
        left join lateral (select * from lockstep.queue o where o.tenant = ? and o.name = a.queue offset 0) q on true
        left join lateral %s p on true
        order by a.place""".formatted(Newest.of("lockstep.partition", "queue_id, name", "q.id, a.partition"));

    private static final String MISSING_QUEUES = """
        select a.name from unnest(?::text[]) as a (name)
        where not exists (select from lockstep.queue q where q.tenant = ? and q.name = a.name offset 0)""";

    @Inject
    private Appends appends;
    @Inject
    private KvRepository kv;
    @Inject
    private TimerRepository timers;
    @Inject
    private CursorRepository cursors;
    @Inject
    private MessageRepository messages;
    @Inject
    private GroupRepository groups;
    @Inject
    private Settings settings;

    /** The ids that the names of a position stand for; null if there is no such queue or partition. */
    record Target(Long queueId, Long partitionId) {
    }

    /**
     * The state of steps, loaded under their locks. What no step of the call needs is null.
     *
     * @param targets one for each position, in order
     */
    record State(KvState keys, TimerState timers, AckState cursors, List<Target> targets, Supplier<PushState> partitions) {
        State {
            Supplier<PushState> load = partitions;
            Map<Object, PushState> once = new HashMap<>(1);
            partitions = () -> once.computeIfAbsent(load, any -> load.get());
        }

        /** The first call creates missing partitions, which takes one more round trip. */
        PushState pushes() {
            return partitions.get();
        }

        /** Whether all cursors and partitions of the step exist and are locked. */
        boolean holds(StepCall call) {
            return (call.acks().isEmpty() || cursors.holds(call.acks())) && (call.messages().isEmpty() || pushes().holds(call.messages()));
        }
    }

    /** Locks and loads a step that is applied next, or else rolled back. Some of its messages may be stored at once. */
    State begin(Pipeline pipeline, StepCall call) {
        if (!call.isOnePush()) {
            return lockAndLoad(pipeline, call, () -> lockPartitions(pipeline, call));
        }
        Supplier<PushState> partition = lockPartitions(pipeline, call);
        run(pipeline);
        return new State(null, null, null, List.of(), partition);
    }

    private Supplier<PushState> lockPartitions(Pipeline pipeline, StepCall call) {
        return appends.lockOrDetour(pipeline, call.origin(), call.tenant(), call.messages(), call.unseen());
    }

    /** Only takes the locks of a step. */
    void lock(StepCall call) {
        Pipeline pipeline = new Pipeline();
        State state = lockAndLoad(pipeline, call,
            () -> appends.lockAhead(pipeline, call.origin(), call.tenant(), call.messages(), call.unseen()));
        if (!call.messages().isEmpty()) {
            state.pushes();
        }
    }

    /** Runs the pipeline with the statements of the step behind those that it has. */
    private State lockAndLoad(Pipeline pipeline, StepCall call, Supplier<Supplier<PushState>> lockPartitions) {
        UUID tenant = call.tenant();
        List<Position> positions = call.step().positions();
        if (call.mayWrite()) {
            pipeline.expectAnother();
        }
        Supplier<AckState> held = lockCursors(pipeline, tenant, call.acks(), positions);
        Supplier<KvState> keys = keys(pipeline, tenant, call.step().keys());
        timers.lock(pipeline, tenant, call.step().timers());
        Rows<Target> targets = positions.isEmpty() ? Rows.none() : resolve(pipeline, tenant, positions);
        Supplier<PushState> partitions = call.messages().isEmpty() ? null : lockPartitions.get();
        Supplier<TimerState> due = loadTimers(pipeline, tenant, call.step().timers());
        run(pipeline);
        return new State(keys.get(), due.get(), held.get(), targets.list(), partitions);
    }

    /**
     * The same for a batch: steps of one caller, without positions. Skips cursors and partitions that are locked or missing. For keys and
     * timers it waits a moment, because a missing one has no row that could be skipped.
     */
    State lockFreeAndLoad(List<StepCall> calls) {
        UUID tenant = calls.get(0).tenant();
        List<KeyOperation> allKeys = all(calls, call -> call.step().keys());
        List<Timer> allTimers = all(calls, call -> call.step().timers());
        List<Ack> acks = all(calls, StepCall::acks);
        List<NewMessage> pushed = all(calls, StepCall::messages);
        Pipeline pipeline = new Pipeline();
        if (!allKeys.isEmpty() || !allTimers.isEmpty()) {
            pipeline.waitAMoment();
        }
        Supplier<KvState> keys = keys(pipeline, tenant, allKeys);
        Supplier<TimerState> first = loadTimers(pipeline, tenant, allTimers);
        Supplier<AckState> held = acks.isEmpty() ? () -> null : cursors.lockFreeAndLoad(pipeline, acks, calls.get(0).isPatient());
        Supplier<PushState> partitions = pushed.isEmpty() ? null : appends.lock(pipeline, Origin.STEP, tenant, pushed, Locking.SKIP);
        // no partition was waited for, so the time is still right, and a schedule copes with a timer that it has not seen
        boolean cancels = allTimers.stream().anyMatch(timer -> timer.type() == Timer.Type.CANCEL);
        Supplier<TimerState> due = cancels ? loadTimers(pipeline, tenant, allTimers) : first;
        run(pipeline);
        return new State(keys.get(), due.get(), held.get(), List.of(), partitions);
    }

    /** Returns those of the queues that do not exist. */
    List<String> missingQueues(UUID tenant, List<String> queues) {
        return select(MISSING_QUEUES, row -> row.getString("name"), SqlArray.texts(queues), tenant).list();
    }

    /** Sets the {@code lock_timeout} for the rest of the transaction, and returns the former one. Zero is no limit. */
    Duration replaceLockTimeout(Duration limit) {
        Pipeline pipeline = new Pipeline();
        Rows<Long> former = pipeline.call("select (extract(epoch from current_setting('lock_timeout')::interval) * 1000)::bigint",
            row -> row.getLong(1));
        pipeline.waitAtMost(limit);
        run(pipeline);
        return Duration.ofMillis(former.list().get(0));
    }

    static <T> List<T> all(List<StepCall> calls, Function<StepCall, List<T>> part) {
        List<T> all = new ArrayList<>();
        calls.forEach(call -> all.addAll(part.apply(call)));
        return all;
    }

    private Supplier<KvState> keys(Pipeline pipeline, UUID tenant, List<KeyOperation> operations) {
        return operations.isEmpty() ? () -> null : kv.lockAndLoad(pipeline, tenant, operations);
    }

    /** Comes last, so that a step sees the timers of another whose partition it has waited for. */
    private Supplier<TimerState> loadTimers(Pipeline pipeline, UUID tenant, List<Timer> wanted) {
        return wanted.isEmpty() ? () -> null : timers.lockAndLoad(pipeline, tenant, wanted);
    }

    private Supplier<AckState> lockCursors(Pipeline pipeline, UUID tenant, List<Ack> acks, List<Position> positions) {
        if (positions.isEmpty()) {
            return acks.isEmpty() ? () -> null : cursors.lockAndLoad(pipeline, acks);
        }
        return cursors.lockAndLoad(pipeline, tenant, acks,
            positions.stream().map(position -> new NamedCursor(position.queue(), position.partition(), position.consumerGroup())).toList());
    }

    /** Setting a position registers its group and creates its partition, if the queue exists. Forgetting one creates nothing. */
    private Rows<Target> resolve(Pipeline pipeline, UUID tenant, List<Position> positions) {
        List<PartitionName> partitions = positions.stream().filter(position -> !position.isForgotten())
            .map(position -> new PartitionName(position.queue(), position.partition())).distinct().toList();
        if (!partitions.isEmpty()) {
            groups.register(pipeline, tenant, registrations(positions, SubscriptionMode.of(settings.text(Setting.DEFAULT_SUBSCRIPTION_MODE))));
            messages.createPartitions(pipeline, tenant, partitions);
        }
        return pipeline.query(POSITION_TARGETS,
            row -> new Target(Columns.longOrNull(row, "queue_id"), Columns.longOrNull(row, "partition_id")),
            SqlArray.texts(positions, Position::queue), SqlArray.texts(positions, Position::partition), tenant);
    }

    /** The groups that positions register. A group that is registered already stays as it is. */
    static Collection<Registration> registrations(List<Position> positions, SubscriptionMode defaultMode) {
        Map<List<String>, Registration> registrations = new LinkedHashMap<>();
        for (Position position : positions) {
            if (!position.isForgotten() && !position.consumerGroup().equals(Ack.QUEUE_MODE)) {
                SubscriptionMode mode = position.subscriptionMode() == null ? defaultMode : SubscriptionMode.of(position.subscriptionMode());
                registrations.putIfAbsent(List.of(position.queue(), position.consumerGroup()),
                    new Registration(position.queue(), position.consumerGroup(), mode, null, false));
            }
        }
        return registrations.values();
    }
}
