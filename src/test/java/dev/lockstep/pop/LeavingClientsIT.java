package dev.lockstep.pop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.testing.Broker;
import dev.lockstep.testing.HttpLine;
import dev.lockstep.testing.Json;
import dev.lockstep.testing.relay.AimedCommit;
import dev.lockstep.testing.relay.Fate;
import dev.lockstep.testing.relay.RelayedServer;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A client leaves, or only stops sending, while the claim of its messages commits. */
class LeavingClientsIT {
    private static final String STEP = "POST /api/v1/transaction HTTP/1.";
    private static final String HOST = "\r\nHost: localhost\r\n";

    enum Request {
        STEP, LONG_STEP, CHUNKED_STEP, STEP_IN_HTTP_1_0, POP_IN_HTTP_1_0, TAKE
    }

    private final RelayedQueue queue = new RelayedQueue(true).push();

    @ParameterizedTest
    @EnumSource
    void whatWasLeasedForAClientThatHasClosedIsReleased(Request request) {
        duringTheCommit(request, HttpLine::close);
        queue.assertComesAsNew();
    }

    @ParameterizedTest
    @EnumSource(names = {"STEP", "STEP_IN_HTTP_1_0"})
    void whatWasLeasedForAClientThatHasCrashedIsReleased(Request request) {
        duringTheCommit(request, HttpLine::reset);
        queue.assertComesAsNew();
        assertEquals(1, queue.broker.key("steps", queue.name).get("value").asInt());
    }

    @ParameterizedTest
    @EnumSource
    void aClientThatOnlyStopsSendingGetsItsMessages(Request request) {
        try (HttpLine line = duringTheCommit(request, HttpLine::finishSending)) {
            HttpLine.Response first = line.response();
            assertDelivers(first.status() == 100 && !request.name().endsWith("1_0") ? line.response() : first);
        }
        assertEquals(204, queue.broker.pop(queue.name, "").status());
    }

    @ParameterizedTest
    @EnumSource
    void aClientThatStaysGetsNoInterimResponse(Request request) {
        try (HttpLine line = duringTheCommit(request, stays -> { })) {
            assertDelivers(line.response());
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"STEP", "LONG_STEP", "CHUNKED_STEP"})
    void aPipelinedRequestIsAnsweredAfterTheStep(Request request) {
        try (HttpLine line = duringTheCommit(request, same -> same.get("/api/v1/kv/steps/" + queue.name))) {
            assertDelivers(line.response());
            assertEquals(1, Json.read(line.response().text()).get("value").asInt());
        }
    }

    @Test
    void aReleaseWhoseCommitIsLostIsRepeated() {
        try (AimedCommit release = queue.aimAtRelease(Fate.LOST)) {
            duringTheCommit(Request.POP_IN_HTTP_1_0, HttpLine::close);
            release.awaitCaught();
        }
        queue.assertComesAsNew();
    }

    @Test
    void theReleaseOfAPopWithAutoAckIsNotRepeated() {
        try (AimedCommit release = RelayedServer.relay()
            .aim(Fate.ANSWER_LOST, text -> text.contains("a.was is null") && !text.contains(queue.payload))) {
            try (AimedCommit claim = queue.aimAtClaim(Fate.SLOW);
                 HttpLine line = HttpLine.to(RelayedServer.server().httpPort())) {
                line.get("/api/v1/pop/queue/" + queue.name + "?autoAck=true");
                claim.awaitCaught();
            }
            release.awaitCaught();
            queue.assertIsFirstDelivery(queue.broker.pop(queue.name, "wait=true&autoAck=true"));
        }
        RelayedQueue.assertALaterLeaseIsReleased();
        assertEquals(List.of(), Broker.messages(queue.broker.http().get("/api/v1/pop/queue/" + queue.name + "/partition/Default")));
    }

    private void assertDelivers(HttpLine.Response response) {
        assertEquals(200, response.status());
        assertTrue(Json.read(response.text()).findValuesAsText("data").contains(queue.payload), response.text());
    }

    private HttpLine duringTheCommit(Request request, Consumer<HttpLine> client) {
        try (AimedCommit commit = queue.aimAtClaim(Fate.SLOW)) {
            HttpLine line = HttpLine.to(RelayedServer.server().httpPort()).send(text(request));
            commit.awaitCaught();
            client.accept(line);
            return line;
        }
    }

    private String text(Request request) {
        String step = Json.write(queue.stepWithPop());
        return switch (request) {
            case STEP -> withBody(STEP + 1, step);
            case LONG_STEP -> withBody(STEP + 1, step + " ".repeat(100_000));
            case CHUNKED_STEP -> STEP + 1 + HOST + "Transfer-Encoding: chunked\r\n\r\n%x\r\n%s\r\n0\r\n\r\n".formatted(step.length(), step);
            case STEP_IN_HTTP_1_0 -> withBody(STEP + 0, step);
            case POP_IN_HTTP_1_0 -> "GET /api/v1/pop/queue/" + queue.name + " HTTP/1.0" + HOST + "\r\n";
            case TAKE -> withBody("POST /api/v1/pull/take HTTP/1.1", Json.write(Map.of("queue", queue.name, "offsets", List.of(0))));
        };
    }

    private static String withBody(String firstLine, String body) {
        return firstLine + HOST + "Content-Length: " + body.length() + "\r\n\r\n" + body;
    }
}
