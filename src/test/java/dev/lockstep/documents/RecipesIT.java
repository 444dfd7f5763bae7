package dev.lockstep.documents;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.Json;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.Race;
import dev.lockstep.testing.StepRequest;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.testkit.TestedLockstep;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The recipes of {@code docs/recipes.md} keep their promises when calls are repeated, responses are lost and workers die. */
@ArquillianTest
@RunAsClient
class RecipesIT {
    private static final String PAGE = "recipes.md";
    private static final int MANY = 20;

    private final Broker broker = Broker.ofTestServer();
    private final String run = Broker.unique("");
    @TempDir
    private Path folder;

    @Deployment(name = "lockstep", order = 1, testable = false)
    static WebArchive lockstep() {
        return LockstepArchive.with();
    }

    @Deployment(name = "recipes", order = 2, testable = false)
    static WebArchive recipes() {
        return ShrinkWrap.create(WebArchive.class, "recipes.war").addPackage("dev.lockstep.documents.recipes")
            .addAsResource(new StringAsset("""
            dev.lockstep.documents.recipes.TripHandler/Retry/delayMillis=0
            dev.lockstep.documents.recipes.WebhookHandler/Retry/delayMillis=0
            """), "META-INF/microprofile-config.properties")
            .addAsWebInfResource(new File("docs/quickstart/src/main/webapp/WEB-INF/jboss-all.xml"));
    }

    private List<JsonNode> payloads(String queue, String partition) {
        Map<String, Object> entry = Map.of("queue", queue, "partition", partition, "offset", 0);
        return broker.http().post("/api/v1/fetch", Map.of("entries", List.of(entry))).json().at("/entries/0/records").findValues("payload");
    }

    private void awaitHandled(String queue, String partition, int messages) {
        await().until(() -> Long.valueOf(messages).equals(broker.position("__QUEUE_MODE__", queue, partition)));
    }

    @Test
    void theCommandsOfThePageWork() throws IOException, InterruptedException {
        try (Partner partner = new Partner()) {
            String printed = PageCommands.run(PageCommands.of(PAGE).replaceAll("\\b(order|trip|document)-7\\b", "$0" + run)
                .replace("https://partner.example", partner.url()), folder);

            assertTrue(printed.contains("\"payload\":{\"total\":60}"), printed);
            await().until(() -> payloads("trips", "trip-7" + run).stream().anyMatch(trip -> trip.get("step").textValue().equals("booked")));
            awaitHandled("changes", "document-7" + run, 2);
            await().until(() -> partner.received.contains("{\"shipped\":\"order-7" + run + "\"}"));
        }
    }

    /** The agency loses the response to each first call. */
    @ParameterizedTest
    @CsvSource({"all, book flight>book hotel>book car>booked",
        "no-flight, book flight>failed",
        "no-hotel, book flight>book hotel>cancel flight>failed",
        "no-car, book flight>book hotel>book car>cancel hotel>cancel flight>failed"})
    void aWorkflowEndsBookedOrUndone(String refusal, String steps) {
        String trip = refusal + run;
        broker.push("trips", trip, trip, Map.of("id", trip, "step", "book flight"));

        List<String> expected = List.of(steps.split(">"));
        awaitHandled("trips", trip, expected.size());

        assertEquals(expected, payloads("trips", trip).stream().map(message -> message.get("step").textValue()).toList());
        assertEquals(expected.subList(0, expected.size() - 1), payloads("agency", trip).stream().map(JsonNode::textValue).toList());
    }

    @Test
    void manyChangesAreIndexedOnceAndLaterOnesAgain() {
        String document = "document" + run;
        TestedLockstep lockstep = TestedLockstep.at(URI.create("http://localhost:" + Integer.getInteger("test.http.port")));
        change(document, 0, MANY);
        awaitHandled("changes", document, MANY);
        assertEquals(List.of(), indexed(document));
        lockstep.fireTimer("search-index", document);
        change(document, MANY, 1);
        awaitHandled("changes", document, MANY + 1);
        lockstep.fireTimer("search-index", document);

        assertEquals(List.of("text 19", "text 20"), indexed(document));
    }

    private void change(String document, int first, int count) {
        broker.push(IntStream.range(first, first + count)
            .mapToObj(i -> Broker.item("changes", document, document + i, Map.of("document", document, "text", "text " + i))).toList());
    }

    private List<String> indexed(String document) {
        return payloads("search-index", "Default").stream().filter(change -> change.get("document").textValue().equals(document))
            .map(change -> change.get("text").textValue()).toList();
    }

    @Test
    void aSaleLowersTheStockOrBecomesADeadLetter() {
        TestDatabase database = TestDatabase.ofTestServer();
        database.execute("create table public.stock as select text 'lamp' as article, 10 as items");
        try {
            broker.push("sales", run, "lamps", Map.of("article", "lamp", "items", 3));
            broker.push("sales", run, "chairs", Map.of("article", "chair", "items", 1));
            awaitHandled("sales", run, 2);

            assertEquals(List.of("7"), database.texts("select items::text from public.stock"));
            assertEquals(List.of("no such article"), broker.http().get("/api/v1/dlq?queue=sales").json().findValuesAsText("errorMessage"));
        } finally {
            database.execute("drop table public.stock");
        }
    }

    /** The example of {@code docs/work-queues.md}. */
    @Test
    void aListOfPageViewsBecomesRows() {
        TestDatabase database = TestDatabase.ofTestServer();
        database.execute("create table public.page_view (id serial, url text, visitor text)");
        try {
            broker.push(IntStream.range(0, MANY)
                .mapToObj(i -> Broker.item("page-views", run, "view" + i, Map.of("url", "/" + i, "visitor", "v" + i))).toList());

            awaitHandled("page-views", run, MANY);
            assertEquals(IntStream.range(0, MANY).mapToObj(i -> "v" + i + "/" + i).toList(),
                database.texts("select visitor || url from public.page_view order by id"));
        } finally {
            database.execute("drop table public.page_view");
        }
    }

    @Test
    void anExportCanBeFollowedAndCancelledAndAProductIsIndexedAfterItsLastChange() throws IOException, SQLException {
        try (JobRecipes recipes = new JobRecipes()) {
            recipes.checkExports((id, pages) -> request("start?id=" + id + "&pages=" + pages),
                id -> Boolean.parseBoolean(request("cancel?id=" + id)));
            recipes.checkUniqueJobs((id, name) -> request("rename?id=" + id + "&name=" + name));
        }
    }

    private String request(String path) {
        Http.Response response = broker.http().post("/recipes/jobs/" + path, "");
        assertEquals(200, response.status(), response::text);
        return response.text();
    }

    @Test
    void eachRequestHasOneReply() {
        broker.http().post("/api/v1/configure", Map.of("queue", "quotes", "options", Map.of()));
        Race.of(MANY, caller -> {
            String id = "inquiry" + run + caller;
            broker.push("inquiries", id, id, Map.of("article", "lamp", "count", caller));
            broker.push("inquiries", id, id, Map.of("article", "lamp", "count", caller));
            await().until(() -> !payloads("quotes", id).isEmpty());
            awaitHandled("inquiries", id, 1);
            assertEquals(Json.write(List.of(Map.of("total", 20 * caller))), Json.write(payloads("quotes", id)));
            return null;
        });
    }

    /** The partner refuses the first call, and the response to the second one is lost. */
    @Test
    void aWebhookIsToldAllThatWasCommittedInOrder() throws IOException {
        try (Partner partner = new Partner(503, 0)) {
            for (String key : List.of("first", "first", "second")) {
                broker.http().post("/api/v1/transaction", new StepRequest().gate("orders", key + run)
                    .push("webhooks", "partner" + run, Broker.unique(key), Map.of("url", partner.url(), "event", key)));
            }
            awaitHandled("webhooks", "partner" + run, 2);

            assertEquals(List.of("\"first\"", "\"first\"", "\"first\"", "\"second\""), partner.received);
            assertEquals(2, partner.keys.stream().distinct().count());
            assertEquals(1, partner.keys.subList(0, 3).stream().distinct().count());
        }
    }

    /** Another system that receives events. */
    private static final class Partner implements AutoCloseable {
        private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        private final List<String> received = new CopyOnWriteArrayList<>();
        private final List<String> keys = new CopyOnWriteArrayList<>();
        private final List<Integer> firstAnswers = new ArrayList<>();

        /** @param firstAnswers the status of the first answers, 0 for none; later ones are 200 */
        Partner(Integer... firstAnswers) throws IOException {
            this.firstAnswers.addAll(List.of(firstAnswers));
            server.createContext("/", this::receive);
            server.start();
        }

        String url() {
            return "http://localhost:" + server.getAddress().getPort();
        }

        private void receive(HttpExchange call) throws IOException {
            keys.add(call.getRequestHeaders().getFirst("Idempotency-Key"));
            received.add(new String(call.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            int status = firstAnswers.isEmpty() ? 200 : firstAnswers.remove(0);
            if (status > 0) {
                call.sendResponseHeaders(status, -1);
            }
            call.close();
        }

        @Override
        public void close() {
            server.stop(0);
        }
    }
}
