package dev.lockstep.model;

import static dev.lockstep.model.Judge.require;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Runs a {@link ListPuppet} in the server. */
final class ListHandlerRun extends TransactionRun {
    /** A handler acks after its call, so it is still called for a prefetched message that a seek or a purge has taken away. */
    ListHandlerRun(History history, String group) {
        super(history, group, List.of(Action.PUSH, Action.CANCEL));
    }

    @Override
    void consume(int transactions) {
        List<List<String>> results = script.stream().map(ack ->
            List.of(ack.status().name().toLowerCase(Locale.ROOT), String.valueOf(ack.delay()), String.valueOf(ack.error()))).toList();
        JsonNode next = history.queue.inside("startLists", "group", group, "ledger", history.queue.ledger, "script", Json.write(results),
            "where", group.equals(Model.FILTERED) ? history.model().filter.where : "");
        try {
            for (int count = 1; judge(next.isEmpty() ? null : read(next)) && count < transactions; count++) {
                next = history.queue.inside("nextTransaction");
            }
        } finally {
            next = history.queue.inside("stopLists");
        }
        require(next.isEmpty(), "the handler is called after its stop: %s", next);
    }

    private Ended read(JsonNode transaction) {
        List<Got> messages = new ArrayList<>();
        transaction.get("calls").forEach(call -> messages.add(Got.of(call)));
        boolean isCommitted = transaction.get("committed").asBoolean();
        List<Ack> results = messages.stream().map(this::resultOf).toList();
        return new Ended(messages, results.stream().filter(ack -> ack.status() != Ack.Status.COMPLETED).findFirst().orElse(Ack.COMPLETED),
            isCommitted);
    }
}
