package dev.lockstep.model;

import static dev.lockstep.model.ServedQueue.fields;
import static dev.lockstep.model.ServedQueue.ok;

import dev.lockstep.model.History.Feature;
import dev.lockstep.step.Bundle;
import dev.lockstep.testing.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The producers of a history. Each of them may repeat a transactionId, inside or outside the dedup window. */
final class Pusher {
    /** How a push is made. In a crowd, a handler makes it beside other senders. */
    enum Way { HTTP, STEP, SQL, CROWD, TIMER }

    private Pusher() {
    }

    static void push(History history, Way way) {
        List<Message> messages = new ArrayList<>();
        List<Map<String, Object>> items = new ArrayList<>();
        Map<Integer, String> bundles = new TreeMap<>();
        Dice dice = history.dice;
        long now = history.model().now;
        boolean isTimer = way == Way.TIMER;
        for (int count = isTimer || way == Way.STEP ? 1 : dice.of(1, 1, 2, 3); count > 0; count--) {
            int number = history.nextNumber();
            int kind = dice.of(0, 0, 1, 2);
            String partition = dice.among(history.partitions);
            String id = anyId(history, partition, number, messages, way);
            Long delay = !isTimer && history.features.contains(Feature.DELAYS) && dice.percent(30) ? dice.duration() : null;
            Long ttl = !isTimer && history.features.contains(Feature.EXPIRY) && dice.percent(40) ? dice.duration() : null;
            Integer priority = !isTimer && history.features.contains(Feature.PRIORITIES) && dice.percent(50)
                ? dice.of(0, 3, 4, 5, 9) : null;
            String bundle = isTimer ? null : history.waiter.bundleOfPush();
            bundles.put(number, bundle);
            messages.add(new Message(number, partition, -1, id, id, kind, priority == null ? Message.USUAL_PRIORITY : priority,
                delay == null ? now : now + delay, ttl == null ? Message.NEVER : now + ttl, false, Set.of()));
            items.add(fields("queue", history.queue.name, "partition", partition.equals(Model.DEFAULT) ? null : partition,
                "transactionId", id, "payload", Map.of("number", number, "kind", kind, "account", Message.FIRST_ACCOUNT + number),
                "headers", fields("kind", Integer.toString(kind), Bundle.HEADER, bundle,
                    "jms-properties", "{\"accountId\":{\"long\":\"%d\"}}".formatted(Message.FIRST_ACCOUNT + number)),
                "priority", priority, "delayMs", delay == null ? null : delay * 60_000, "ttlMs", ttl == null ? null : ttl * 60_000));
            history.log("push %s/%s%s %s", partition, id, way == Way.HTTP ? "" : " in " + way,
                fields("kind", kind, "priority", priority, "delay", delay, "ttl", ttl, "bundle", bundle));
        }
        history.tell(model -> bundles.forEach(model.bundles::mark));
        List<String> statuses = send(history.queue, way, items);
        history.tell(model -> messages.forEach(one -> model.push(one, statuses.isEmpty() ? null : statuses.get(messages.indexOf(one)))));
    }

    /** Returns the status of each message, or none if the sender does not learn it. */
    private static List<String> send(ServedQueue queue, Way way, List<Map<String, Object>> items) {
        List<String> statuses = new ArrayList<>();
        switch (way) {
            case HTTP -> ok(queue.post("push", Map.of("items", items))).forEach(result -> statuses.add(result.path("status").asText()));
            case STEP -> statuses.add(ok(queue.post("transaction", Map.of("operations", List.of(Map.of("type", "push", "items", items)))))
                .path("reason").asText("queued"));
            case SQL -> queue.pushInSql(items);
            case CROWD -> queue.inside("relay", "items", Json.write(items));
            case TIMER -> items.forEach(queue::pushByTimer);
        }
        return statuses;
    }

    /** A new transactionId, or one of the last ones of the partition. */
    private static String anyId(History history, String partition, int number, List<Message> ofThisPush, Way way) {
        Model.Partition known = history.model().partitions.get(partition);
        List<String> ids = new ArrayList<>(known == null ? List.of() : known.ids);
        history.model().jobs.freedId(partition).ifPresent(ids::add);
        ofThisPush.stream().filter(other -> other.partition().equals(partition)).map(Message::id).forEach(ids::add);
        String id = ids.isEmpty() || !history.features.contains(Feature.REPEATED_IDS) || history.dice.percent(60) ? null
            : history.dice.among(ids.subList(Math.max(0, ids.size() - 2), ids.size()));
        // an id that one call has twice is a duplicate even without a window, but each push in SQL is a call
        return id == null || way != Way.SQL && ofThisPush.stream().anyMatch(other -> other.id().equals(id))
            ? history.dice.of("a", "a", "b") + number : id;
    }
}
