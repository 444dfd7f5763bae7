package dev.lockstep.host;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.function.Executable;

/**
 * Sends the same requests to {@link WebApplications} on each kind of server, and expects the answers and the logged failures of a stock
 * WildFly. The run on that server shows that the expectations are its own.
 */
@NullMarked
public final class StockComparison {
    private static final Path REQUESTS = Path.of("src/test/resources/web-applications/requests.txt");
    private static final Pattern BYTE = Pattern.compile("\\\\x(\\p{XDigit}{2})");
    private static final String BINARY = "application/octet-stream";
    private static final String BYTES = "/shop/api/bytes";

    /** The kinds of server that requests.txt tells apart. OLDEST is the oldest supported WildFly, set up like the archive. */
    public enum Server { STOCK, ARCHIVE, OLDEST, PAYARA }

    private final Server server;
    private final Visitor visitor;
    private final Path log;
    private final CompletableFuture<String> events;
    private final CompletableFuture<String> messages;

    /** Opens the streams that pause, so that a test can do other work meanwhile. */
    public StockComparison(Server server, Visitor visitor, Path log) {
        this.server = server;
        this.visitor = visitor;
        this.log = log;
        events = visitor.events("/shop/events");
        messages = visitor.messages("/shop/socket/a%20b?q=c%40d");
    }

    public void assertLikeStock() throws IOException {
        List<Executable> checks = new ArrayList<>();
        expectedAnswers().forEach((target, answer) -> checks.add(() -> assertAnswers(answer, target)));
        assertAll(
            () -> assertAll(checks),
            () -> assertEquals("200 /echo null {q=[a@b, c@d %40]}",
                visitor.post("/shop/echo?q=a%40b", "application/x-www-form-urlencoded", BodyPublishers.ofString("q=c%40d+%2540"))),
            () -> assertEquals("200 5000000", visitor.upload("/shop/upload", 5_000_000)),
            () -> assertEquals("200 5000000", visitor.post(BYTES, BINARY, Visitor.chunkedZeros(5_000_000))),
            () -> assertEquals("first second third", events.get(2, TimeUnit.MINUTES), "events"),
            () -> assertEquals("a b[c@d] second third", messages.get(2, TimeUnit.MINUTES), "WebSocket"),
            () -> awaitLogged("an asynchronous method has failed", "a bean has failed", "a resource has failed", "missing_table",
                "the other database is closed", "the shop is about to fail"));
    }

    /** The limit of Lockstep's server, which differs from that of a stock one. */
    public void assertLimitsBodies(int limit) {
        String refusal = "413 The body is longer than " + limit + " bytes (LOCKSTEP_APPLICATION_MAX_BODY_BYTES)";
        assertAll(
            () -> assertEquals("200 " + limit, visitor.post(BYTES, BINARY, Visitor.zeros(limit))),
            () -> assertEquals("200 " + limit, visitor.post(BYTES, BINARY, Visitor.chunkedZeros(limit))),
            () -> assertEquals(refusal, visitor.post(BYTES, BINARY, Visitor.zeros(limit + 1))),
            () -> assertEquals("413", visitor.post(BYTES, BINARY, Visitor.chunkedZeros(limit + 3_000_000)).split(" ")[0]),
            () -> assertEquals(refusal, visitor.upload("/shop/upload", limit)),
            () -> assertEquals("200 " + limit, visitor.upload("/shop/large-upload", limit)),
            () -> awaitLogged("shop.war: The body is longer than " + limit));
    }

    /** The lower limit for JSON, whose tree would fill the heap. */
    public void assertLimitsJson(int limit) {
        String refusal = "413 The body is longer than " + limit + " bytes (LOCKSTEP_APPLICATION_MAX_JSON_BYTES)";
        String json = "application/json";
        byte[] huge = ("[" + "{},".repeat(21_000_000) + "{}]").getBytes(StandardCharsets.US_ASCII);
        assertAll(
            () -> assertEquals("200 " + limit, visitor.post(BYTES, json, Visitor.zeros(limit))),
            () -> assertEquals("200 " + limit, visitor.post(BYTES, json, Visitor.chunkedZeros(limit))),
            () -> assertEquals(refusal, visitor.post(BYTES, json, Visitor.zeros(limit + 1))),
            () -> assertEquals(refusal, visitor.post(BYTES, "", Visitor.zeros(limit + 1))),
            () -> assertEquals("413", visitor.post(BYTES, json, Visitor.chunkedZeros(63_000_000)).split(" ")[0]),
            () -> assertEquals(refusal, visitor.post("/shop/json", json, BodyPublishers.ofByteArray(huge))),
            () -> assertEquals("200 2", visitor.post("/shop/json", json, BodyPublishers.ofString("[{}, {}]"))),
            () -> assertLogsNoStackForChunkedJson(limit));
    }

    private void assertLogsNoStackForChunkedJson(int limit) throws IOException, InterruptedException {
        byte[] blanks = ("[" + " ".repeat(limit) + "]").getBytes(StandardCharsets.US_ASCII);
        for (String path : List.of("/shop/json", BYTES.replace("bytes", "list"))) {
            assertEquals("413", visitor.post(path, "application/json", BodyPublishers.ofByteArrays(List.of(blanks))).split(" ")[0], path);
        }
        assertEquals("500", visitor.post("/shop/json", "application/json", BodyPublishers.ofString("[}")).split(" ")[0]);

        awaitLogged("(LOCKSTEP_APPLICATION_MAX_JSON_BYTES). This is logged only once", "JsonParsingException");
        assertEquals(List.of(), Files.readAllLines(log, StandardCharsets.ISO_8859_1).stream()
            .filter(line -> line.contains("RequestTooBigException")).toList());
    }

    private void assertAnswers(String expected, String target) throws IOException {
        String answer = visitor.get(withBytes(target));
        // Payara asks for a login where no login would help
        boolean isDenied = server == Server.PAYARA && expected.equals("403") && answer.equals("401");
        assertEquals(expected, isDenied ? "403" : answer, target);
    }

    private Map<String, String> expectedAnswers() throws IOException {
        Map<String, String> answers = new LinkedHashMap<>();
        String target = "";
        for (String line : Files.readAllLines(REQUESTS)) {
            if (line.contains(" => ")) {
                target = line.split(" => ")[0];
                answers.put(target, line.split(" => ")[1]);
            } else if (line.startsWith("  " + server) || (server == Server.OLDEST && line.startsWith("  " + Server.ARCHIVE))) {
                answers.put(target, line.strip().split(" ", 2)[1]);
            }
        }
        return answers;
    }

    private static String withBytes(String target) {
        return BYTE.matcher(target).replaceAll(hex -> Character.toString(Integer.parseInt(hex.group(1), 16)));
    }

    private void awaitLogged(String... texts) {
        Awaitility.await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
            String logged = Files.readString(log, StandardCharsets.ISO_8859_1);
            assertEquals(List.of(), Stream.of(texts).filter(text -> !logged.contains(text)).toList(), "missing in " + log);
        });
    }
}
