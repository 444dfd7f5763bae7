package dev.lockstep.ack;

import dev.lockstep.ack.AckResponses.ItemResponse;
import dev.lockstep.platform.database.Pipeline;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/** Acks messages, each with its own result (contract section B.4). */
@Stateless
@TransactionAttribute(TransactionAttributeType.REQUIRED)
public class AckService {
    @Inject
    private CursorRepository cursors;
    @Inject
    private AckNotifier notifier;

    /** The result of each item of the call, in order. */
    public List<ItemResponse> ack(AckCall call) {
        AckState state = cursors.runAlone(load -> cursors.lockAndLoad(load, call.acks())).get();
        AckRights.require(call.rights(), call.tenant(), call.acks(), state);
        return settle(List.of(call), state, false).get(0);
    }

    /**
     * The results of a batch of calls of one tenant. Only failed acks wait for a work queue's cursor. Any other call whose cursor is
     * locked or missing has no result, and nothing of it is written.
     */
    public List<Optional<List<ItemResponse>>> ackTogether(List<AckCall> calls) {
        AckState state = cursors.runAlone(load ->
            cursors.lockFreeAndLoad(load, calls.stream().flatMap(call -> call.acks().stream()).toList(), calls.get(0).isPatient())).get();
        List<AckCall> held = calls.stream().filter(call -> call.isDecidedOn(state)).toList();
        Iterator<List<ItemResponse>> responses = settle(held, state, true).iterator();
        return calls.stream()
            .map(call -> call.isDecidedOn(state) ? Optional.of(responses.next()) : Optional.<List<ItemResponse>>empty()).toList();
    }

    private List<List<ItemResponse>> settle(List<AckCall> calls, AckState state, boolean isBatch) {
        List<CursorChanges> changes = new ArrayList<>();
        List<AckDecision> decisions = new ArrayList<>();
        for (AckCall call : calls) {
            changes.add(state.changesOf(call.acks()));
            decisions.add(AckDecision.of(call.tenant(), call.acks(), state, changes.get(changes.size() - 1)));
        }
        Pipeline write = new Pipeline();
        if (isBatch && decisions.stream().anyMatch(AckDecision::hasDeadLetters)) {
            // another transaction may be inserting the same dead letter
            write.waitAMoment();
        }
        cursors.write(write, changes, decisions);
        cursors.run(write);
        notifier.notifyAfterCommit(decisions, changes, state.partitions());
        Iterator<AckDecision> decided = decisions.iterator();
        return calls.stream().map(call -> call.responses(decided.next().results())).toList();
    }
}
