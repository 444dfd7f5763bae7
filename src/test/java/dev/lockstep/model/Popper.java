package dev.lockstep.model;

import static dev.lockstep.model.Judge.require;
import static dev.lockstep.model.ServedQueue.fields;
import static dev.lockstep.model.ServedQueue.ok;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.model.Ack.Status;
import dev.lockstep.model.Task.Lease;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The consumers of a history that use HTTP. They remember all that they got, and also ack it late, twice or without the lease. */
final class Popper {
    private final History history;
    private final List<Delivery> deliveries = new ArrayList<>();

    private record Delivery(String group, Got got, Lease lease, String leaseId, String receipt) {
    }

    Popper(History history) {
        this.history = history;
    }

    /** What a request has for a group. */
    static String named(String group) {
        return group.equals(Model.NO_GROUP) ? null : group;
    }

    void pop() {
        Dice dice = history.dice;
        String group = history.anyGroup();
        String partition = history.anyPartition();
        int batch = dice.of(1, 1, 1, 2, 3, 10);
        boolean autoAck = dice.percent(8);
        // only in long runs, because the alert about the key stays for an hour, and other tests share the server
        if (Histories.LONG && !partition.equals(Model.DEFAULT) && !history.queue.wire.isFaulty() && !history.isBeside()) {
            popWithoutKey(group, partition, batch, dice.percent(30));
        }
        // the model follows each set of messages that the pop may lose
        pop(group, partition, autoAck && history.queue.wire.isFaulty() ? Math.min(batch, 2) : batch, autoAck);
    }

    /** A node that cannot decrypt an ordered partition delivers nothing of it, and uses no attempt. */
    private void popWithoutKey(String group, String partition, int batch, boolean autoAck) {
        history.queue.markEncrypted(partition, true);
        JsonNode answer = new PopCall(history, group, List.of(partition), 0).get("/partition/" + partition,
            fields("consumerGroup", named(group), "batch", batch, "autoAck", autoAck));
        history.queue.markEncrypted(partition, false);
        require(receive(group, answer, null, "pop " + batch + " of " + partition + " without the key").isEmpty(), "it got an envelope");
        tell(List.of(), group, partition, PopRules::claimInVain);
    }

    private List<Delivery> pop(String group, String partition, int batch, boolean autoAck) {
        long minutes = history.dice.duration();
        JsonNode answer = new PopCall(history, group, List.of(partition), autoAck ? batch : 0).get("/partition/" + partition,
            fields("consumerGroup", named(group), "batch", batch, "autoAck", autoAck, "leaseSeconds", minutes * 60));
        List<Delivery> popped = receive(group, answer, autoAck ? null : minutes, "pop " + batch + " of " + partition);
        tell(popped, group, partition, pops -> pops.pop(got(popped, partition), batch, lease(popped)));
        return popped;
    }

    /** A pop of the whole queue asks a cache which partitions are ready. It may miss something for a moment, but not for long. */
    void popAnywhere() {
        String group = history.anyGroup();
        boolean waits = history.hasWork(group);
        int batch = history.dice.of(1, 2, 5);
        int width = history.dice.of(1, 3);
        long minutes = history.dice.duration();
        PopCall call = new PopCall(history, group, history.partitions, 0);
        JsonNode answer = call.get("", fields("consumerGroup", named(group), "batch", batch, "partitions", width,
            "leaseSeconds", minutes * 60, "wait", waits, "timeout", 30_000));
        List<Delivery> popped = receive(group, answer, minutes, "pop " + batch + " of any " + width + " partitions");
        require(popped.size() <= batch && (!waits || !popped.isEmpty()), "the pop has %d messages", popped.size());
        tellOfAll(popped, group, !call.hasOvertaken());
    }

    private void tellOfAll(List<Delivery> popped, String group, boolean byRank) {
        history.tell(model -> model.readers(group).forEach(reader -> {
            reader.pops.visit();
            reader.pops.deliver(got(popped, reader.name), lease(popped), byRank);
        }));
    }

    /** A group catches up, and its pop waits while messages are pushed. Its timeout may fire during the claim. */
    void popParked() {
        String group = history.anyGroup();
        history.queue.wire.sparing(() -> history.model().partitions.keySet().forEach(partition -> drain(group, partition)));
        if (!history.judge.isSure(model -> model.readers(group).allMatch(reader -> reader.pops.isEmpty()))) {
            return;
        }
        boolean autoAck = history.dice.percent(50);
        PopCall call = new PopCall(history, group, history.partitions, autoAck ? 1 : 0).during(() -> Action.PUSH.run(history));
        JsonNode answer = call.get("", fields("consumerGroup", named(group), "batch", 1, "autoAck", autoAck, "leaseSeconds", 30 * 60,
            "wait", true, "timeout", 800));
        tellOfAll(receive(group, answer, autoAck ? null : 30L, "the parked pop"), group, !call.hasOvertaken());
    }

    /** A step's pop may return nothing where an ordinary pop would skip the messages that are not for the group. */
    void popInStep() {
        List<Reader> busy = history.model().readers().filter(reader -> reader.pops.hasWork()).toList();
        Reader any = history.dice.among(busy.isEmpty() ? history.model().readers().toList() : busy);
        String group = any.group;
        String partition = any.name;
        JsonNode answer = new PopCall(history, group, List.of(partition), 0).post("transaction", Map.of(
            "kv", List.of(Map.of("op", "put", "ns", "model", "key", history.queue.name, "value", 1, "ttlSeconds", 600)),
            "pop", fields("queue", history.queue.name, "partition", partition, "consumerGroup", named(group),
                "batch", history.dice.of(1, 3), "leaseSeconds", 30 * 60)));
        require(answer.path("success").asBoolean(), "the step answers %s", answer);
        List<Delivery> popped = receive(group, answer.path("pop"), 30L, "a step's pop of " + partition);
        tell(popped, group, partition, pops -> {
            pops.visit();
            pops.deliver(got(popped, partition), lease(popped), true);
        });
    }

    void take() {
        if (!history.model().groups.contains(Model.NO_GROUP)) {
            return;
        }
        String partition = history.anyPartition();
        List<Long> candidates = new ArrayList<>(history.model().reader(Model.NO_GROUP, partition).open.keySet());
        candidates.add((long) history.dice.below((int) history.model().partitions.get(partition).end + 1));
        List<Long> offsets = List.of(history.dice.among(candidates), history.dice.among(candidates)).stream().distinct().sorted().toList();
        JsonNode answer = new PopCall(history, Model.NO_GROUP, List.of(partition), 0).post("pull/take",
            fields("queue", history.queue.name, "partition", partition, "offsets", offsets, "leaseSeconds", 30 * 60));
        List<Delivery> taken = receive(Model.NO_GROUP, answer, 30L, "take " + offsets + " of " + partition);
        tell(taken, Model.NO_GROUP, partition, pops -> pops.take(offsets, got(taken, partition), lease(taken)));
    }

    /** A consumer does not wait for a partition that an operator has locked. */
    private void tell(List<Delivery> popped, String group, String partition, Consumer<PopRules> rule) {
        Consumer<PopRules> fact = popped.isEmpty() && history.isBeside() ? PopRules::visit : rule;
        history.tell(model -> fact.accept(model.reader(group, partition).pops));
    }

    /** @param minutes of the lease; null if the pop also acks */
    private List<Delivery> receive(String group, JsonNode answer, Long minutes, String call) {
        JsonNode messages = answer.path("messages");
        Lease lease = minutes == null ? null : new Lease("L" + history.nextNumber(), history.model().now + minutes, messages.size() == 1);
        List<Delivery> popped = new ArrayList<>();
        messages.forEach(message -> popped.add(new Delivery(group, Got.of(message), lease, message.path("leaseId").asText(),
            message.path("receipt").asText())));
        history.log("%s: %s -> %s %s", group, call, popped.stream().map(Delivery::got).toList(),
            popped.isEmpty() ? "" : lease == null ? "with autoAck" : lease.name() + " for " + minutes + " min");
        if (lease != null) {
            deliveries.addAll(popped);
        }
        return popped;
    }

    private static List<Got> got(List<Delivery> popped, String partition) {
        return popped.stream().map(Delivery::got).filter(got -> got.partition().equals(partition)).toList();
    }

    private static Lease lease(List<Delivery> popped) {
        return popped.isEmpty() ? null : popped.get(0).lease();
    }

    /** Mostly of a message that the consumer still has. */
    void ack() {
        List<Delivery> held = deliveries.stream().filter(this::isHeld).toList();
        if (!held.isEmpty() && history.dice.percent(85)) {
            ack(history.dice.among(held), anyAck(), !history.dice.percent(15));
        } else if (!deliveries.isEmpty()) {
            List<Delivery> unsettled = deliveries.stream().filter(one -> readerOf(one).owes(one.got().offset())).toList();
            ack(history.dice.among(unsettled.isEmpty() || history.dice.percent(25) ? deliveries : unsettled), anyAck(),
                history.dice.percent(35));
        }
    }

    /** Of any message that a consumer has got, in a transaction that may roll back. */
    void ackInSql() {
        List<Delivery> held = deliveries.stream().filter(this::isHeld).toList();
        List<Delivery> all = history.dice.percent(75) ? held : deliveries;
        if (all.isEmpty()) {
            all = pop(history.anyGroup(), history.anyPartition(), history.dice.of(1, 3), false);
        }
        if (!all.isEmpty()) {
            Delivery one = history.dice.among(all);
            boolean commits = history.dice.percent(80);
            String state = history.queue.ackInSql(one.receipt(), commits);
            history.log("%s: ack %s in SQL, %s -> %s, %s", one.group(), one.got(), one.lease().name(), state, commits ? "commit" : "undo");
            history.tell(model -> model.reader(one.group(), one.got().partition()).acks
                .ackInSql(one.got().offset(), one.lease().name(), state, commits));
        }
    }

    private Reader readerOf(Delivery delivery) {
        return history.model().reader(delivery.group(), delivery.got().partition());
    }

    private boolean isHeld(Delivery delivery) {
        Reader reader = readerOf(delivery);
        return reader.isLeased(delivery.got().offset()) && reader.open.get(delivery.got().offset()).hasLease(delivery.lease().name());
    }

    Ack anyAck() {
        Status status = history.dice.of(Status.COMPLETED, Status.COMPLETED, Status.COMPLETED, Status.FAILED, Status.FAILED, Status.FAILED,
            Status.RETRY, Status.DLQ);
        boolean delays = (status == Status.FAILED || status == Status.RETRY) && history.dice.percent(40);
        return status == Status.COMPLETED ? Ack.COMPLETED
            : new Ack(status, delays ? history.dice.duration() : null, "error " + history.nextNumber() + ".");
    }

    private void ack(Delivery delivery, Ack ack, boolean wantsLease) {
        ack(delivery, ack, wantsLease, false);
    }

    private void ack(Delivery delivery, Ack ack, boolean wantsLease, boolean needsOffset) {
        Got got = delivery.got();
        String group = delivery.group();
        boolean withLease = wantsLease || !history.judge.isSure(model -> model.reader(group, got.partition()).isUnambiguous(got.id()));
        Long offset = history.dice.percent(50) || needsOffset ? got.offset() : null;
        Map<String, Object> body = body(delivery, ack, withLease, offset != null);
        boolean inStep = history.dice.percent(25);
        if (inStep) {
            body.put("type", "ack");
        }
        JsonNode result = inStep ? ok(history.queue.post("transaction", Map.of("operations", List.of(body))))
            : ok(history.queue.post("ack", body)).get(0);
        boolean success = result.path("success").asBoolean();
        String lease = withLease ? delivery.lease().name() : null;
        history.log("%s: %s %s by %s %s, %s -> %s", group, inStep ? "step that acks" : "ack", got, offset == null ? "id" : "offset", ack,
            withLease ? lease : "no lease", success ? "success" : "refused");
        history.tell(model -> model.reader(group, got.partition()).acks.ack(got.id(), offset, lease, ack, success));
    }

    private Map<String, Object> body(Delivery delivery, Ack ack, boolean withLease, boolean withOffset) {
        return fields("transactionId", delivery.got().id(), "partitionId", history.queue.partitionId(delivery.got().partition()),
            "consumerGroup", named(delivery.group()), "leaseId", withLease ? delivery.leaseId() : null,
            "status", ack.status().name().toLowerCase(Locale.ROOT), "error", ack.error().isEmpty() ? null : ack.error(),
            "delayMs", ack.delay() == null ? null : ack.delay() * 60_000, "offset", withOffset ? delivery.got().offset() : null);
    }

    /** Pops a batch, and acks it in one call: with offsets and in any order, or without them and in their order. */
    void ackBatch() {
        String group = history.anyGroup();
        String partition = history.anyPartition();
        List<Delivery> popped = pop(group, partition, history.dice.of(2, 3, 5), false);
        if (popped.isEmpty()) {
            return;
        }
        Ack signal = anyAck();
        SortedMap<Long, Ack> acks = new TreeMap<>();
        Ack dead = new Ack(Status.DLQ, null, "bad");
        popped.forEach(one -> acks.put(one.got().offset(), history.dice.of(Ack.COMPLETED, signal, signal, dead)));
        boolean withOffsets = history.dice.percent(50);
        List<Map<String, Object>> bodies = new ArrayList<>();
        popped.stream().sorted(Comparator.comparingLong(one -> one.got().offset())).forEach(one -> bodies.add(
            withOffsets ? history.dice.below(bodies.size() + 1) : bodies.size(),
            body(one, acks.get(one.got().offset()), true, withOffsets)));
        JsonNode results = ok(history.queue.post("ack/batch", fields("consumerGroup", named(group), "acknowledgments", bodies)));
        history.log("%s: ack the offsets %s in one call, by %s", group, acks, withOffsets ? "offset" : "id");
        results.forEach(result -> require(result.path("success").asBoolean(), "an ack is refused: %s", result));
        history.tell(model -> model.reader(group, partition).acks.ackAll(acks));
    }

    /** A lease that has ended cannot be revived. */
    void extend() {
        if (deliveries.isEmpty()) {
            return;
        }
        Delivery delivery = history.dice.among(deliveries.subList(Math.max(0, deliveries.size() - 5), deliveries.size()));
        long minutes = history.dice.duration();
        boolean success = ok(history.queue.post("lease/" + delivery.leaseId() + "/extend", Map.of("seconds", minutes * 60)))
            .path("success").asBoolean();
        history.log("%s: extend %s by %d min -> %s", delivery.group(), delivery.lease().name(), minutes, success);
        history.tell(model -> model.extend(delivery.lease().name(), minutes, success));
    }

    void shorten() {
        if (deliveries.isEmpty()) {
            return;
        }
        Delivery last = history.dice.among(deliveries.subList(Math.max(0, deliveries.size() - 5), deliveries.size()));
        Got got = last.got();
        if (history.judge.isSure(model -> model.reader(last.group(), got.partition()).holdsInOrder(last.lease().name(), got.offset()))) {
            history.log("%s: shorten %s to %s", last.group(), last.lease().name(), got);
            ok(history.queue.post("pull/shorten", fields("consumerGroup", last.group(), "leaseId", last.leaseId(),
                "partitionId", history.queue.partitionId(got.partition()), "lastOffset", got.offset())));
            history.tell(model -> model.reader(last.group(), got.partition()).shorten(last.lease().name(), got.offset()));
        }
    }

    /** Pops and acks, as a consumer does that is at work. */
    void work() {
        String group = history.anyGroup();
        String partition = history.anyPartition();
        for (int pops = history.dice.of(1, 1, 2, 6); pops > 0; pops--) {
            List<Delivery> popped = pop(group, partition, history.dice.of(1, 1, 4), false);
            popped.forEach(one -> ack(one, history.dice.percent(30) ? Ack.COMPLETED : anyAck(), true));
            pops = popped.isEmpty() ? 0 : pops;
        }
    }

    void drain(String group, String partition) {
        List<Delivery> popped;
        do {
            popped = pop(group, partition, 100, false);
            // an ack by id may settle another message with that id, which a later ack by offset would only repeat
            List<String> ids = popped.stream().map(one -> one.got().id()).toList();
            popped.forEach(one -> ack(one, Ack.COMPLETED, true, Collections.frequency(ids, one.got().id()) > 1));
        } while (!popped.isEmpty());
    }
}
