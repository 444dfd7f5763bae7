package dev.lockstep.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.lockstep.step.Push;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** The calls of a {@link LockstepClient} about schedules. */
@NullMarked
record RemoteSchedules(RepeatableCalls calls) {
    ScheduleState save(String name, Recurrence when, Push message) {
        return ScheduleState.of(calls.send("PUT", path(name), when.body(message).toString(), Duration.ZERO));
    }

    ScheduleState declare(String name, Recurrence when, Push message, UUID instance, Collection<String> former) {
        String query = former.stream().map(one -> "&former=" + Calls.encoded(one)).collect(Collectors.joining());
        return ScheduleState.of(calls.send("PUT", declaration(name, instance) + query, when.body(message).toString(), Duration.ZERO));
    }

    ScheduleState renew(String name, Recurrence when, Push message, UUID instance) {
        return calls.askFirstToAnswer(server -> ScheduleState.of(server.post(declaration(name, instance), when.body(message))));
    }

    private static String declaration(String name, UUID instance) {
        return path(name) + "/declaration?instance=" + instance;
    }

    List<ScheduleState> all() {
        List<ScheduleState> all = new ArrayList<>();
        for (String after = ""; after != null;) {
            JsonNode page = calls.get("/api/v1/schedules?after=" + Calls.encoded(after));
            page.required("schedules").forEach(row -> all.add(ScheduleState.of(row)));
            after = page.path("next").textValue();
        }
        return all;
    }

    List<AbandonedSchedule> abandoned() {
        JsonNode page = calls.askFirstToAnswer(server -> server.get("/api/v1/schedules?limit=1"));
        return StepJson.stream(page.path("abandoned")).map(AbandonedSchedule::new).toList();
    }

    ScheduleState pause(String name, boolean paused) {
        return ScheduleState.of(calls.send("POST", path(name) + (paused ? "/pause" : "/resume"), "", Duration.ZERO));
    }

    void delete(String name) {
        calls.find("DELETE", path(name));
    }

    boolean lease(String name, UUID instance, Duration duration) {
        JsonNode body = JsonNodeFactory.instance.objectNode().put("instance", instance.toString()).put("seconds", duration.toSeconds());
        return calls.askFirstToAnswer(server -> succeedsUnless("not_found", () -> server.post(path(name) + "/lease", body)));
    }

    boolean deleteUnlessLeased(String name) {
        return succeedsUnless("conflict", () -> calls.find("DELETE", path(name) + "?unlessLeased=true"));
    }

    private static boolean succeedsUnless(String code, Runnable call) {
        try {
            call.run();
            return true;
        } catch (CallFailedException e) {
            if (!e.code().equals(code)) {
                throw e;
            }
            return false;
        }
    }

    private static String path(String name) {
        return "/api/v1/schedules/" + Calls.encoded(name);
    }
}
