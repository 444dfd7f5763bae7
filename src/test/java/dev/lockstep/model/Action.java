package dev.lockstep.model;

import static dev.lockstep.model.Judge.require;
import static dev.lockstep.model.ServedQueue.fields;
import static dev.lockstep.model.ServedQueue.ok;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.model.Pusher.Way;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;

/** The steps of histories. Each draws its arguments, calls the server, logs a line, and tells the model what was asked and answered. */
enum Action {
    PUSH(14, history -> Pusher.push(history, Way.HTTP)),
    POP(12, history -> history.popper.pop()),
    ACK(14, history -> history.popper.ack()),
    WORK(10, Action::work),
    TIME(8, history -> history.pass(history.dice.of(1, 1, 1, 2, 3))),
    POP_ANYWHERE(2, history -> history.popper.popAnywhere()),
    ACK_BATCH(4, history -> history.popper.ackBatch()),
    SQL_PUSH(3, history -> Pusher.push(history, Way.SQL)),
    CROWDED_PUSH(3, history -> Pusher.push(history, Way.CROWD)),
    STEP_PUSH(2, history -> Pusher.push(history, Way.STEP)),
    TIMER_PUSH(1, history -> Pusher.push(history, Way.TIMER)),
    SQL_ACK(6, history -> history.popper.ackInSql()),
    EXTEND(2, history -> history.popper.extend()),
    DEPTH(4, Action::depth),
    END_DELAY(3, Action::endDelay),
    TAKE(4, history -> history.popper.take()),
    ORDER(5, Action::order),
    FILTER(3, Action::filter),
    RETENTION(5, history -> history.retain(history.dice.duration(), history.dice.percent(50))),
    SEEK(3, history -> seek(history, history.anyGroup(), history.dice.percent(50) ? history.anyPartition() : null)),
    SKIP(3, Action::skip),
    RETRY(2, history -> help(history, "retry", Reader::retry)),
    RELEASE(2, history -> help(history, "release", Reader::release)),
    PURGE(1, Action::purge),
    TIMER(10, history -> history.waiter.act()),
    LATE_GROUP(6, Action::lateGroup),
    BESIDE(6, Action::beside),
    JOB_STATUS(5, JobSender::status),
    CANCEL(6, JobSender::cancel),
    CANCEL_BY_FILTER(4, JobSender::cancelByFilter),
    REPLAY(6, Action::replay),
    REMOVE_LETTER(3, Action::removeLetter),
    BACKOFF(2, Action::backoff),
    RETRY_LIMIT(1, Action::retryLimit),
    MAX_DELIVERIES(2, Action::maxDeliveries),
    DEDUP_WINDOW(2, Action::dedupWindow),
    DELAYED_PROCESSING(2, Action::delayedProcessing),
    PARKED_POP(6, history -> history.popper.popParked()),
    MORE_WORK(14, Action::work),
    MORE_RETENTION(2, RETENTION::run),
    STEP_POP(6, history -> history.popper.popInStep()),
    SHORTEN(4, history -> history.popper.shorten());

    /** How often it is drawn, compared with the others. */
    final int weight;
    private final Consumer<History> code;

    Action(int weight, Consumer<History> code) {
        this.weight = weight;
        this.code = code;
    }

    /** Whether every history has it. */
    boolean isEssential() {
        return compareTo(TIME) <= 0;
    }

    /** Whether this action belongs to every history with faulty commits, and to no other. */
    boolean needsFaults() {
        return compareTo(PARKED_POP) >= 0;
    }

    void run(History history) {
        code.accept(history);
    }

    /** An operator acts while a consumer or producer makes its call. */
    private static void beside(History history) {
        Action operator = history.dice.of(PURGE, PURGE, SEEK, SEEK, SKIP, RETRY, RELEASE, CANCEL, CANCEL, CANCEL);
        history.beside(operator, history.dice.of(POP, POP, POP, ACK, ACK, SQL_ACK, TAKE, PUSH));
    }

    private static void work(History history) {
        if (history.consumers == History.Consumers.POPS) {
            history.popper.work();
            return;
        }
        history.consumerRuns = true;
        if (history.consumers.areOfClient()) {
            new ClientRun(history, history.anyGroup()).work();
        } else if (history.consumers == History.Consumers.STEP_LISTS) {
            new StepListRun(history, history.anyGroup()).work();
        } else if (history.consumers == History.Consumers.LIST_HANDLERS) {
            new ListHandlerRun(history, history.anyGroup()).work();
        } else {
            new HandlerRun(history, history.anyGroup()).work();
        }
        history.consumerRuns = false;
    }

    private static void depth(History history) {
        String group = history.anyGroup();
        JsonNode depth = ok(history.queue.get("resources/queues/" + history.queue.name + "/depth", Map.of("group", group)));
        Map<String, Long> pending = new TreeMap<>();
        depth.path("partitions").forEach(one -> pending.put(one.path("partition").asText(), one.path("pending").asLong()));
        history.log("%s: depth -> %s", group, pending);
        history.tell(model -> model.readers(group).forEach(reader -> reader.depth(pending.getOrDefault(reader.name, 0L))));
        if (history.queue.wire.needsPriorities()) {
            listUnsettled(history, group);
        }
        JsonNode status = ok(history.queue.get("status", Map.of("queue", history.queue.name)));
        require(status.get("messages").equals(status.at("/queues/0/messages")), "the sum differs from its only queue: %s", status);
    }

    private static void listUnsettled(History history, String group) {
        List<Long> offsets = new ArrayList<>();
        for (String state : List.of("waiting", "running", "retrying")) {
            for (JsonNode one : ok(history.queue.get("resources/queues/" + history.queue.name + "/unsettled",
                    Map.of("group", group, "state", state, "limit", 200))).path("messages")) {
                if (one.path("partition").asText().equals(Model.DEFAULT)) {
                    offsets.add(one.path("offset").asLong());
                }
            }
        }
        history.log("%s: the lists of unsettled jobs have %s", group, offsets);
        history.tell(model -> model.readers(group).filter(reader -> reader.shared).forEach(reader -> reader.listed(offsets)));
    }

    /** Lists the delayed messages, and runs or cancels one. */
    private static void endDelay(History history) {
        if (history.model().delayed.isEmpty()) {
            return;
        }
        String path = "resources/queues/" + history.queue.name + "/delayed";
        Map<Integer, String> ids = new LinkedHashMap<>();
        ok(history.queue.get(path, Map.of("limit", 100))).path("messages")
            .forEach(one -> ids.put(one.at("/data/number").asInt(), one.path("id").asText()));
        List<Integer> listed = List.copyOf(ids.keySet());
        history.log("the delayed messages have the numbers %s", listed);
        history.tell(model -> require(listed.equals(model.delayed.stream().map(Message::number).toList()), "%s wait", model.delayed));
        if (listed.isEmpty()) {
            return;
        }
        int number = history.dice.among(listed);
        boolean runs = history.dice.percent(60);
        JsonNode answer = ok(runs ? history.queue.post(path + "/" + ids.get(number) + "/run", null)
            : history.queue.delete(path + "/" + ids.get(number)));
        history.log("%s number %d -> %s", runs ? "run" : "cancel", number, answer);
        require(answer.path("found").asBoolean(), "the message is not found");
        history.queue.appendDue();
        history.tell(model -> model.endDelay(number, runs));
    }

    private static void order(History history) {
        boolean wanted = !history.model().ordered;
        int status = history.queue.configure(Map.of("ordered", wanted)).status();
        history.log("configure ordered=%s -> %d", wanted, status);
        history.tell(model -> model.order(wanted, status));
    }

    private static void filter(History history) {
        if (history.model().groups.contains(Model.FILTERED)) {
            Filter filter = history.dice.of(Filter.values());
            history.log("the filter becomes %s", filter.where);
            ok(history.queue.post("consumer-groups/" + Model.FILTERED + "/subscription",
                Map.of("queue", history.queue.name, "where", filter.where)));
            history.tell(model -> model.filter = filter);
        }
    }

    /** @param partition null for all */
    static void seek(History history, String group, String partition) {
        Long ago = history.dice.of(null, 30L, 90L, 150L, 270L, 6030L);
        history.log("%s: seek %s to %s", group, partition == null ? "all" : partition, ago == null ? "the end" : ago + " min ago");
        ok(history.queue.post("consumer-groups/" + group + "/queues/" + history.queue.name
            + (partition == null ? "" : "/partitions/" + partition) + "/seek",
            ago == null ? Map.of("toEnd", true) : Map.of("timestamp", Instant.now().minusSeconds(ago * 60).toString())));
        history.tell(model -> model.readers(group).filter(reader -> partition == null || reader.name.equals(partition))
            .forEach(reader -> reader.seek(ago == null ? Message.NEVER : model.now - ago)));
    }

    /** A further group begins with new messages. From then on, it is moved or its start is set back. */
    private static void lateGroup(History history) {
        ServedQueue queue = history.queue;
        if (!history.model().groups.contains(queue.lateGroup)) {
            history.log("%s begins", queue.lateGroup);
            ok(queue.post("pull/open", Map.of("queue", queue.name, "consumerGroup", queue.lateGroup)));
            history.tell(Model::beginLateGroup);
        } else if (history.dice.percent(50)) {
            seek(history, queue.lateGroup, null);
        } else {
            List<String> read = queue.setLateStartBack();
            history.log("%s: set the start back, after it has read %s", queue.lateGroup, read);
            history.tell(model -> model.readers(model.lateGroup).filter(reader -> !read.contains(reader.name))
                .forEach(Reader::startAtFirst));
        }
    }

    private static void skip(History history) {
        String group = history.anyGroup();
        String partition = history.anyPartition();
        List<Task> open = List.copyOf(history.model().reader(group, partition).open.values());
        if (open.isEmpty()) {
            return;
        }
        String id = (history.dice.percent(60) ? open.get(0) : history.dice.among(open)).message.id();
        if (history.judge.isSure(model -> model.reader(group, partition).isUnambiguous(id))) {
            int status = history.queue.post("resources/partitions/" + history.queue.partitionId(partition) + "/skip",
                fields("consumerGroup", Popper.named(group), "transactionId", id)).status();
            history.log("%s: skip %s/%s -> %d", group, partition, id, status);
            history.tell(model -> model.reader(group, partition).skip(id, status));
        }
    }

    private static void help(History history, String verb, ObjIntConsumer<Reader> effect) {
        String group = history.anyGroup();
        String partition = history.anyPartition();
        int status = history.queue.post("resources/partitions/" + history.queue.partitionId(partition) + "/" + verb,
            fields("consumerGroup", Popper.named(group))).status();
        history.log("%s: %s %s -> %d", group, verb, partition, status);
        history.tell(model -> effect.accept(model.reader(group, partition), status));
    }

    private static void purge(History history) {
        history.log("purge");
        ok(history.queue.delete("resources/queues/" + history.queue.name + "/messages"));
        history.tell(Model::purge);
    }

    private static void replay(History history) {
        if (history.letters.isEmpty()) {
            return;
        }
        Letters.Seen letter = history.dice.among(history.letters);
        boolean onlyFailedGroup = history.dice.percent(50);
        Map<String, Object> body = onlyFailedGroup && history.dice.percent(50) ? Map.of() : Map.of("onlyFailedGroup", onlyFailedGroup);
        JsonNode answer = ok(history.queue.post("dlq/" + letter.id() + "/replay", body));
        String id = answer.at("/replayedAs/transaction_id").asText();
        history.log("replay %s%s -> %s@%s", letter.place(), onlyFailedGroup ? " for its group" : "", id, answer.at("/replayedAs/offset"));
        require(answer.path("result").asText().equals("moved"), "the replay answers %s", answer);
        history.tell(model -> model.replay(letter.place(), onlyFailedGroup, id));
        JobSender.statusOfFailed(history);
    }

    /** Deletes a dead letter, or moves it to another queue. */
    private static void removeLetter(History history) {
        if (history.letters.isEmpty()) {
            return;
        }
        Letters.Seen letter = history.dice.among(history.letters);
        boolean moves = history.dice.percent(30);
        history.log("%s the dead letter %s", moves ? "move" : "delete", letter.place());
        Map<String, Object> deletion = fields("queue", history.queue.name, "ids", List.of(letter.id()));
        if (history.dice.percent(50)) {
            deletion.putAll(search(history, history.model().letters.message(letter.place()).number()));
        }
        ok(moves ? history.queue.post("dlq/" + letter.id() + "/replay", Map.of("queue", history.queue.parked))
            : history.queue.post("dlq/delete", deletion));
        history.tell(model -> model.letters.remove(letter.place()));
        JobSender.statusOfFailed(history);
    }

    /** Looks for the dead letters of a message by its content, and returns the filter. */
    private static Map<String, Object> search(History history, int number) {
        long account = Message.FIRST_ACCOUNT + number;
        Map<String, Object> filter = history.dice.among(List.of(fields("where", "data.account = " + account),
            fields("where", "properties.accountId = " + account), fields("payloadContains", account + "")));
        Map<String, Object> query = fields("queue", history.queue.name, "limit", 1000);
        query.putAll(filter);
        List<String> found = ok(history.queue.get("dlq", query)).get("messages").findValuesAsText("id");
        history.log("search the dead letters by %s -> %d", filter, found.size());
        for (Letters.Seen seen : history.letters) {
            require(found.contains(seen.id()) == (history.model().letters.message(seen.place()).number() == number),
                "the search is wrong about the dead letter %s", seen.place());
        }
        return filter;
    }

    private static void backoff(History history) {
        boolean on = !history.model().backsOff;
        configure(history, "retryBackoff",
            on ? fields("initialMs", Model.FIRST_BACKOFF * 60_000, "maxMs", Model.LONGEST_BACKOFF * 60_000, "jitter", 0) : null,
            model -> model.backsOff = on);
    }

    private static void retryLimit(History history) {
        int limit = history.dice.below(4);
        configure(history, "retryLimit", limit, model -> model.retryLimit = limit);
    }

    private static void maxDeliveries(History history) {
        int most = history.dice.of(0, 1, 1, 2);
        configure(history, "maxDeliveries", most, model -> {
            model.maxDeliveries = most;
            model.readers().forEach(reader -> reader.open.values().forEach(task -> task.sureCrashes = 0));
        });
    }

    private static void dedupWindow(History history) {
        long minutes = history.dice.dedupWindow();
        configure(history, "dedupWindowSeconds", minutes * 60, model -> {
            model.hasChangedWindow |= minutes != model.dedupWindow;
            model.dedupWindow = minutes;
        });
    }

    private static void delayedProcessing(History history) {
        long minutes = history.model().delayedProcessing > 0 ? 0 : history.dice.duration();
        configure(history, "delayedProcessing", minutes * 60, model -> model.delayedProcessing = minutes);
    }

    private static void configure(History history, String option, Object value, Consumer<Model> effect) {
        history.log("configure %s=%s", option, value);
        ok(history.queue.configure(Collections.singletonMap(option, value)));
        history.tell(effect);
    }
}
