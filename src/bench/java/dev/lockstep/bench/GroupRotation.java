package dev.lockstep.bench;

import java.util.concurrent.atomic.AtomicInteger;

/**
 * Hands out messages of the common queue to the workers of a scenario. Consumer groups take turns: when one has read everything, a new
 * group starts from the beginning.
 */
final class GroupRotation {
    private final String name;
    private final AtomicInteger generation = new AtomicInteger();

    /** @param prefix the start of the groups' names */
    GroupRotation(String name) {
        this.name = name;
    }

    /** The group that reads now. */
    Turn turn() {
        int now = generation.get();
        return new Turn(now, name + "-" + now);
    }

    /** Switches to the next group. Does nothing if another worker has switched already. */
    void drained(Turn turn) {
        generation.compareAndSet(turn.generation(), turn.generation() + 1);
    }

    /**
     * A group in its turn.
     *
     * @param generation the number of the turn
     * @param name the group's name
     */
    record Turn(int generation, String group) {

        /** Pops messages. Returns null if there are none. */
        PoppedMessages pop(HttpConnection http, int batch) throws Exception {
            Response response = http.get("/api/v1/pop/queue/" + Bench.SOURCE + "?subscriptionMode=all&batch=" + batch + "&consumerGroup="
                + group);
            return response.status() == 204 ? null : PoppedMessages.of(response.expect(200).body());
        }
    }
}
