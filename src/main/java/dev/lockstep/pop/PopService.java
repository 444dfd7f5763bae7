package dev.lockstep.pop;

import dev.lockstep.claim.CandidateRepository;
import dev.lockstep.claim.ClaimDecision;
import dev.lockstep.claim.ClaimDecision.Candidates;
import dev.lockstep.claim.Delivery;
import dev.lockstep.claim.LostLeaseRepository;
import dev.lockstep.claim.LostLeaseRepository.Standing;
import dev.lockstep.claim.MessageSkipper;
import dev.lockstep.claim.PopRepository;
import dev.lockstep.claim.PopRequest;
import dev.lockstep.claim.PopTarget;
import dev.lockstep.group.GrouplessRepository;
import dev.lockstep.pause.Pauses;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.json.CallMemory;
import dev.lockstep.platform.wake.AfterCommit;
import dev.lockstep.step.Ack;
import dev.lockstep.workqueue.HandOuts;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** The transactions in which pops claim messages and release what was not delivered. */
@NullMarked
@Stateless
@TransactionAttribute(TransactionAttributeType.REQUIRED)
public class PopService {
    /** Partitions that a call adds at once, at most. */
    private static final int MAX_ADDED = 64;

    /** How often a call adds partitions: its batch holds its locks, and other nodes may have emptied all the partitions that are left. */
    private static final int MAX_ROUNDS = 10;

    /** What else is in the transaction of a pop. That decides which locks it may wait for. */
    public enum Company {
        NONE,
        /** A batch waits for locks no longer than a moment. */
        POPS,
        /** A step has locked partitions, which come after cursors, so its pop waits for no cursor. */
        STEP,
        /** Both of the above. */
        STEPS;

        boolean isBatch() {
            return this == POPS || this == STEPS;
        }

        boolean holdsPartitions() {
            return this == STEP || this == STEPS;
        }
    }

    @Inject
    private CandidateRepository partitions;
    @Inject
    private PopRepository pops;
    @Inject
    private HandOuts handOuts;
    @Inject
    private MessageSkipper skipper;
    @Inject
    private AfterCommit afterCommit;
    @Inject
    private Pauses pauses;
    @Inject
    private LostLeaseRepository lostLeases;

    /**
     * Claims for each call what it would claim alone. The pops of clients take this thread's {@link CallMemory}, which the caller must
     * release.
     *
     * @param calls no two of which have the same ordered partition
     * @return for each call; empty if its messages are too large to share this transaction
     */
    public List<Optional<Delivery>> claim(List<PopCall> calls, Company company) {
        return pops.runAlone(pipeline -> claim(pipeline, calls, company)).get();
    }

    /** The same behind the statements of a pipeline. Once that has run, the result claims. */
    public Supplier<List<Optional<Delivery>>> claim(Pipeline pipeline, List<PopCall> calls, Company company) {
        Map<List<PopCall>, Supplier<List<ClaimDecision>>> byKind = new LinkedHashMap<>();
        calls.stream().filter(PopCall::mayClaim).collect(Collectors.groupingBy(PopCall::kind, LinkedHashMap::new, Collectors.toList()))
            .values().forEach(some -> byKind.put(some, lock(pipeline, some, company)));
        return () -> {
            Map<PopCall, Optional<Delivery>> deliveries = new HashMap<>();
            byKind.forEach((some, decisions) -> {
                Iterator<Optional<Delivery>> claimed = claim(some.getFirst(), decisions.get(), company, calls.size() == 1).iterator();
                some.forEach(call -> deliveries.put(call, claimed.next()));
            });
            deliveries.forEach((call, delivery) -> delivery.ifPresent(call::claimed));
            return calls.stream()
                .map(call -> call.mayClaim() ? deliveries.get(call) : Optional.of(Delivery.nothing(call.request()))).toList();
        };
    }

    /** Adds the statements that lock the candidates of calls of one kind. The result decides. */
    private Supplier<List<ClaimDecision>> lock(Pipeline pipeline, List<PopCall> calls, Company company) {
        UUID tenant = calls.getFirst().tenant();
        List<PopRequest> requests = calls.stream().map(PopCall::request).toList();
        if (calls.getFirst().target() instanceof PopCall.Named named) {
            return lockNamed(pipeline, tenant, requests.getFirst(), named.partition());
        }
        List<Long> ids = calls.stream().flatMap(call -> call.partitionIds().stream()).distinct().toList();
        Supplier<Candidates> loaded = partitions.lockById(pipeline, tenant, requests, ids);
        return () -> {
            Candidates found = skipper.skip(loaded.get(), requests, () -> partitions.lockById(tenant, requests, ids)).candidates();
            Iterator<ClaimDecision> decided =
                found.decide(requests, calls.stream().map(call -> call.ownOf(call.partitionIds(), found)).toList()).iterator();
            Map<PopCall, ClaimDecision> decisions = new LinkedHashMap<>();
            calls.forEach(call -> decisions.put(call, decided.next()));
            addMissing(decisions, requests, new HashSet<>(ids), company);
            return List.copyOf(decisions.values());
        };
    }

    private Candidates lock(UUID tenant, List<PopRequest> requests, List<Long> partitionIds) {
        Supplier<Candidates> load = () -> partitions.lockById(tenant, requests, partitionIds);
        return skipper.skip(load.get(), requests, load).candidates();
    }

    /** No readiness index has checked whether the partition is paused. */
    private Supplier<List<ClaimDecision>> lockNamed(Pipeline pipeline, UUID tenant, PopRequest request, PopTarget target) {
        if (request.group().equals(Ack.QUEUE_MODE)) {
            GrouplessRepository.register(pipeline, tenant, List.of(target.queue()));
        }
        Supplier<Candidates> candidates = partitions.lockByName(pipeline, tenant, request, target);
        return () -> List.of(skipper.skip(candidates.get(), List.of(request), () -> partitions.lockByName(tenant, request, target))
            .candidates().decide(request, candidate -> pauses.cover(candidate.queueId(), candidate.partitionId(), request.group())));
    }

    /** A pop that claims fewer partitions than it asked for goes on with others for a while: its lease cannot grow afterwards. */
    private void addMissing(Map<PopCall, ClaimDecision> decisions, List<PopRequest> requests, Set<Long> locked, Company company) {
        UUID tenant = decisions.keySet().iterator().next().tenant();
        Map<ClaimDecision, List<Long>> added = new HashMap<>();
        int times = 1;
        int rounds = 0;
        do {
            added.clear();
            for (Map.Entry<PopCall, ClaimDecision> entry : decisions.entrySet()) {
                int missing = company.holdsPartitions() ? entry.getValue().room() : entry.getValue().missing();
                List<Long> more = missing == 0 ? List.of() : entry.getKey().more(Math.min(times * missing, MAX_ADDED));
                if (!more.isEmpty()) {
                    added.put(entry.getValue(), more);
                }
            }
            // what another call of this transaction has locked is left to it
            List<Long> fresh = added.values().stream().flatMap(List::stream).filter(locked::add).toList();
            if (!fresh.isEmpty()) {
                Candidates candidates = lock(tenant, requests, fresh);
                decisions.forEach((call, decision) ->
                    decision.add(candidates, call.ownOf(added.getOrDefault(decision, List.of()), candidates)));
            }
            added.forEach((decision, more) -> more.stream().filter(id -> !fresh.contains(id)).forEach(decision::leave));
            times = Math.min(2 * times, MAX_ADDED);
        } while (!added.isEmpty() && ++rounds < MAX_ROUNDS);
    }

    /** @param isOnly whether the transaction has no other pop, so that this one may be large */
    private List<Optional<Delivery>> claim(PopCall any, List<ClaimDecision> decisions, Company company, boolean isOnly) {
        if (company.holdsPartitions()) {
            decisions.forEach(ClaimDecision::withoutWaiting);
        }
        if (isOnly && !any.request().memory().isOfHandler()) {
            CallMemory.takeForMessages(decisions.getFirst().bytes());
        }
        if (any.target() instanceof PopCall.Named named && !named.offsets().isEmpty()) {
            return List.of(Optional.of(claimChosen(decisions.getFirst(), named.offsets())));
        }
        List<ClaimDecision> fitting = decisions.stream().filter(decision -> isOnly || joinsBatch(decision)).toList();
        Iterator<Delivery> deliveries = fitting.isEmpty() ? Collections.emptyIterator() : write(fitting, company.isBatch()).iterator();
        return decisions.stream().map(decision -> fitting.contains(decision) ? Optional.of(deliveries.next()) : Optional.<Delivery>empty())
            .toList();
    }

    /** A batch waits for no memory. Its thread takes what is free for the pops of clients. */
    private static boolean joinsBatch(ClaimDecision decision) {
        return decision.bytes() <= ClaimDecision.MAX_BATCHED_BYTES && !decision.mayNeedMemory()
            && (decision.request().memory().isOfHandler() || CallMemory.tryTakeForMessages(decision.bytes()));
    }

    private Delivery claimChosen(ClaimDecision decision, List<Long> offsets) {
        if (decision.shared() != null) {
            return handOuts.serve(decision, offsets);
        }
        return decision.claims().stream().allMatch(claim -> offsets.contains(claim.start())) ? write(List.of(decision), false).getFirst()
            : Delivery.nothing(decision.request());
    }

    /** Lets each engine serve its pops. */
    private List<Delivery> write(List<ClaimDecision> decisions, boolean together) {
        decisions.forEach(pops::fitIntoMemory);
        Map<ClaimDecision, Delivery> handedOut = new HashMap<>();
        decisions.stream().filter(decision -> decision.shared() != null)
            .collect(Collectors.groupingBy(decision -> decision.shared().partitionId(), TreeMap::new, Collectors.toList())).values()
            .forEach(some -> handOuts.serve(some, together).forEach(delivery -> handedOut.put(delivery.decision(), delivery)));
        return pops.claim(decisions, together).stream().map(delivery -> handedOut.getOrDefault(delivery.decision(), delivery)).toList();
    }

    /** Releases a lease if it exists. This is idempotent. Returns false if the lease's transaction may still commit. */
    public boolean releaseIfLeased(PopRequest request, Delivery delivery) {
        Standing standing = lostLeases.lock(request.group(), delivery);
        if (standing == Standing.LEASED) {
            release(request, delivery);
        }
        return standing != Standing.UNDECIDED;
    }

    /** Releases what a client did not receive. The attempt does not count. */
    public void release(PopRequest request, Delivery delivery) {
        pops.release(request, delivery);
        afterCommit.fire(delivery.claims().stream().map(claim -> claim.released(request.group())).toList());
    }
}
