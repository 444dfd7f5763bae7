package dev.lockstep.bench;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.lockstep.bench.GroupRotation.Turn;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** Pops messages and applies a step to them, compared with one function that changes the same rows. */
final class StepComparison implements Comparison {
    private static final String OUT = "-out";
    private static final int OWN_PARTITIONS = 6;
    private static final long AN_HOUR = 3_600_000;
    private static final String TIMER_PAYLOAD = Base64.getEncoder().encodeToString("{\"a\":1}".getBytes(StandardCharsets.UTF_8));

    private final String name;
    private final boolean full;
    private final int limitGroup;
    private final GroupRotation groups;

    /**
     * @param full whether it also puts a key, creates a required key and schedules a timer
     * @param limitGroup the number of the limit's group, which no other scenario may use
     */
    StepComparison(String name, boolean full, int limitGroup) {
        this.name = name;
        this.full = full;
        this.limitGroup = limitGroup;
        this.groups = new GroupRotation(name);
    }

    @Override
    public String unit() {
        return "steps";
    }

    @Override
    public void prepare(Bench bench) throws Exception {
        bench.makePartitions(name + OUT, Bench.SOURCE_PARTITIONS);
    }

    @Override
    public Worker product(Bench bench, int number) {
        HttpConnection http = bench.http();
        return new Worker() {
            @Override
            public int run() throws Exception {
                Turn turn = groups.turn();
                PoppedMessages popped = turn.pop(http, 1);
                if (popped == null) {
                    groups.drained(turn);
                    return 0;
                }
                http.post("/api/v1/transaction", Bodies.object(json -> step(json, popped, turn.group()))).expect(200)
                    .without("\"success\":false");
                return 1;
            }

            @Override
            public void close() throws IOException {
                http.close();
            }
        };
    }

    private void step(JsonGenerator json, PoppedMessages popped, String group) throws IOException {
        Bodies.acksAndPushes(json, popped, group, name + OUT);
        if (!full) {
            return;
        }
        String once = group + "-" + popped.transactionIds().get(0);
        json.writeArrayFieldStart("kv");
        json.writeStartObject();
        kvFields(json, "put", name + "-state", popped.partition());
        json.writeObjectFieldStart("value");
        json.writeStringField("last", once);
        json.writeEndObject();
        json.writeEndObject();
        json.writeStartObject();
        kvFields(json, "putIfAbsent", name + "-gates", once);
        json.writeBooleanField("value", true);
        json.writeBooleanField("required", true);
        json.writeEndObject();
        json.writeEndArray();
        timer(json, popped.partition(), once);
    }

    private static void kvFields(JsonGenerator json, String operation, String namespace, String key) throws IOException {
        json.writeStringField("op", operation);
        json.writeStringField("ns", namespace);
        json.writeStringField("key", key);
        json.writeBooleanField("forever", true);
    }

    private void timer(JsonGenerator json, String key, String transactionId) throws IOException {
        json.writeArrayFieldStart("timers");
        Bodies.timer(json, name + "-later", key, key, transactionId, AN_HOUR, TIMER_PAYLOAD);
        json.writeEndArray();
    }

    @Override
    public Worker limit(Bench bench, int number) throws Exception {
        return new SqlWorker(bench.database(), (which, to, round) -> {
            to.setInt(1, limitGroup);
            to.setInt(2, number * OWN_PARTITIONS + (int) (round % OWN_PARTITIONS));
            to.setString(3, name + "-" + number + "-" + round + "-");
            if (!full) {
                to.setInt(4, 1);
            }
            return 1;
        }, full ? "select lim.step(?, ?, ?)" : "select lim.step_ack_push(?, ?, ?, ?)");
    }
}
