package dev.lockstep.spring;

import dev.lockstep.client.CallFailedException;
import dev.lockstep.client.LockstepClient;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Up if a server is healthy, the queues are declared, and no listener is kept from working. */
@NullMarked
record LockstepHealth(String status, Map<String, String> details) {
    static LockstepHealth of(LockstepClient client, LockstepListeners listeners) {
        Map<String, Exception> failures = listeners.failures();
        Map<String, String> details = new LinkedHashMap<>();
        try {
            details.put("version", client.checkHealth());
        } catch (CallFailedException e) {
            failures.put("server", e);
        }
        listeners.ids().stream().map(id -> Map.entry(id, listeners.ageOfOldestCall(id))).filter(call -> !call.getValue().isZero())
            .max(Map.Entry.comparingByValue())
            .ifPresent(call -> details.put("oldestRunningCall", call.getValue().toSeconds() + " s in " + call.getKey()));
        failures.forEach((part, failure) -> details.put(part, failure.toString()));
        return new LockstepHealth(failures.isEmpty() ? "UP" : "DOWN", details);
    }
}
