package dev.lockstep.testkit;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.awaitility.core.ConditionTimeoutException;

/**
 * A running Lockstep, for tests: shows which messages were pushed and which are settled, and ends timers and delays early. Each method sees
 * all pushes that committed before its call, also those in SQL.
 */
public final class TestedLockstep {
    /** The rows that one call reads of a list that is read to its end. */
    static final int LIST_PAGE = 50;
    static final String QUEUE_MODE = "__QUEUE_MODE__";
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int PAGE = 1000;
    private static final int USUAL_PRIORITY = 4;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    private final HttpClient client = HttpClient.newHttpClient();
    private final String server;
    private final String token;
    private final Duration patience;
    private final Executor resets;

    private TestedLockstep(String server, String token, Duration patience, Executor resets) {
        this.server = server;
        this.token = token;
        this.patience = patience;
        this.resets = resets;
    }

    /**
     * Connects to a server at an address such as {@code http://localhost:6632}, or {@code http://localhost:8080/lockstep} with a context root.
     * Waits at most 30 s for a result.
     */
    public static TestedLockstep at(URI server) {
        return new TestedLockstep(server.toString().replaceFirst("/$", ""), null, Duration.ofSeconds(30), Runnable::run);
    }

    /** The same server, with a bearer token. */
    public TestedLockstep withToken(String bearer) {
        return new TestedLockstep(server, bearer, patience, resets);
    }

    /** The same server, with another timeout. */
    public TestedLockstep waitingAtMost(Duration limit) {
        return new TestedLockstep(server, token, limit, resets);
    }

    /** The same server, with code that stops the application's consumers during a reset. */
    TestedLockstep aroundResets(Executor around) {
        return new TestedLockstep(server, token, patience, around);
    }

    /**
     * Deletes what earlier tests have left: messages and their transactionIds, dead letters, consumer groups, timers and keys. Queues keep
     * their options, and schedules stay. Call it before each test. The Spring bean stops its application's listeners meanwhile; close
     * other consumers first.
     *
     * @throws IllegalStateException if the test kit has not started this server, which may then hold real data
     */
    public void reset() {
        SharedServers.requireStarted(server);
        resets.execute(new ServerReset(this)::resetAll);
    }

    /** Does the same as {@link #reset()} for one queue and its timers, on any server. */
    public void reset(String queue) {
        resets.execute(() -> new ServerReset(this).resetQueue(queue));
    }

    /**
     * Does a {@link #reset()}, and drops the application's schemas and tables, so that the next application migrates an empty database.
     *
     * @throws IllegalStateException if the database is not the test server's embedded one
     */
    public void resetDatabase() {
        LaunchedServer started = SharedServers.requireStarted(server);
        resets.execute(() -> {
            started.dropApplicationSchemas();
            new ServerReset(this).resetAll();
        });
    }

    /**
     * A message in a queue.
     *
     * @param producer null if it has none
     * @param expiresAt null if it was pushed without a time to live
     */
    public record Pushed(String partition, long offset, String transactionId, String producer, JsonNode payload,
                         Map<String, String> headers, int priority, Instant expiresAt) {
        /** A message without headers, priority and time to live. */
        public Pushed(String partition, long offset, String transactionId, String producer, JsonNode payload) {
            this(partition, offset, transactionId, producer, payload, Map.of(), USUAL_PRIORITY, null);
        }
    }

    /**
     * Returns the last {@value #PAGE} messages of a queue, read or not; none if the queue does not exist. The messages of each partition are
     * in the order of their offsets. Those of different partitions need not be in the order in which they were pushed.
     */
    public List<Pushed> pushed(String queue) {
        awaitIntake(queue);
        List<Pushed> messages = new ArrayList<>();
        for (JsonNode message : get("/api/v1/messages?from=" + Instant.EPOCH + "&limit=" + PAGE + "&queue=" + encoded(queue)).get("messages")) {
            messages.add(new Pushed(message.get("partition").textValue(), message.get("offset").longValue(),
                message.get("transactionId").textValue(), message.get("producerSub").textValue(), payload(message), headers(message),
                message.path("priority").asInt(USUAL_PRIORITY),
                message.has("expiresAt") ? Instant.parse(message.get("expiresAt").textValue()) : null));
        }
        Collections.reverse(messages);
        return messages;
    }

    /** A list leaves out the payloads beyond its first 4 MiB. */
    private JsonNode payload(JsonNode listed) {
        if (listed.path("payloadAvailable").asBoolean(true)) {
            return listed.get("payload");
        }
        JsonNode detail = get("/api/v1/messages/" + listed.get("partitionId").asText() + "/" + encoded(listed.get("transactionId").textValue())
            + "?offset=" + listed.get("offset").longValue());
        // retention may have deleted the message meanwhile
        return (detail.has("payload") ? detail : listed).get("payload");
    }

    /**
     * Waits until a group has completed every message of a queue. It does not wait for {@link #delayed} messages.
     *
     * @param group null for queue mode
     * @throws AssertionError with its error, as soon as the group has a dead letter in the queue, also one of an earlier test
     * @throws ConditionTimeoutException if the time is up; it has the last error of a message that waits for a retry
     * @throws IllegalStateException if the queue keeps no dead letters, so that a failure would go unnoticed
     */
    public void awaitCompleted(String queue, String group) {
        String path = "/api/v1/resources/queues/" + encoded(queue);
        String ofGroup = encoded(group == null ? QUEUE_MODE : group);
        try {
            Awaitility.await(queue + " to be completed by " + group).atMost(patience).until(() -> {
                // in this order, because the last message may be settled as a dead letter
                boolean isSettled = isSettled(queue, group);
                JsonNode dead = get("/api/v1/dlq?limit=1&queue=" + encoded(queue) + "&consumerGroup=" + ofGroup);
                if (dead.path("messages").has(0)) {
                    throw new AssertionError("the queue " + queue + " has " + dead.path("total") + " dead letter(s)"
                        + (group == null ? "" : " of the group " + group) + ". The newest is " + new DeadLetter(dead.at("/messages/0")));
                }
                return isSettled;
            });
        } catch (ConditionTimeoutException late) {
            JsonNode failing = get(path + "/unsettled?state=retrying&limit=1&group=" + ofGroup).at("/messages/0");
            throw !failing.hasNonNull("lastError") ? late : new ConditionTimeoutException(late.getMessage() + " Message "
                + failing.path("transactionId").asText() + " waits for a retry: " + failing.at("/lastError/error").asText(), late);
        }
        if (!get(path + "?limit=1").at("/options/deadLetterQueue").asBoolean(true)) {
            throw new IllegalStateException("the queue " + queue + " keeps no dead letters, so a failed message would count as completed."
                + " Use awaitSettled, and check the job's effect");
        }
    }

    /** Returns the dead letters of all groups of a queue, the oldest first; none if the queue does not exist. */
    public List<DeadLetter> deadLetters(String queue) {
        // by id, because a new dead letter shifts the pages
        Map<String, DeadLetter> found = new LinkedHashMap<>();
        int offset = 0;
        JsonNode page;
        do {
            page = get("/api/v1/dlq?queue=" + encoded(queue) + "&limit=" + LIST_PAGE + "&offset=" + offset).path("messages");
            page.forEach(letter -> found.putIfAbsent(letter.path("id").asText(), new DeadLetter(letter)));
            offset += page.size();
        } while (!page.isEmpty());
        List<DeadLetter> letters = new ArrayList<>(found.values());
        Collections.reverse(letters);
        return letters;
    }

    /**
     * Waits until a group has settled every message of a queue: acked, archived or dead-lettered. To expect success, use
     * {@link #awaitCompleted}. It does not wait for {@link #delayed} messages.
     *
     * @param group null for queue mode
     */
    public void awaitSettled(String queue, String group) {
        Awaitility.await(queue + " to be settled by " + group).atMost(patience).until(() -> isSettled(queue, group));
    }

    /**
     * Whether a group has settled every message of an existing queue.
     *
     * @param group null for queue mode
     */
    public boolean isSettled(String queue, String group) {
        // one snapshot, which includes the intake
        JsonNode depth = get("/api/v1/resources/queues/" + encoded(queue) + "/depth?group=" + encoded(group == null ? QUEUE_MODE : group));
        return depth.has("pending") && depth.get("pending").longValue() == 0;
    }

    /**
     * Lets all timers of a queue fire now and waits until they have. Timers that are scheduled in the meantime stay.
     *
     * @return how many fired
     */
    public int fireTimers(String queue) {
        List<JsonNode> timers = pages("/api/v1/timers/" + encoded(queue) + "?limit=" + LIST_PAGE, "rows", "nextAfter");
        timers.forEach(timer -> fireTimer(queue, timer.get("timerKey").textValue()));
        return timers.size();
    }

    /**
     * Lets one timer fire now and waits until it has.
     *
     * @throws AssertionError if there is no such timer
     */
    public void fireTimer(String queue, String key) {
        awaitIntake(queue);
        JsonNode timer = timer(queue, key);
        if (!timer.get("found").booleanValue()) {
            throw new AssertionError("no timer " + key + " of the queue " + queue);
        }
        if (timer.get("encrypted").booleanValue()) {
            // the server shows only the envelope, which must not become the payload
            send("POST", "/api/v1/timers/" + encoded(queue) + "/" + encoded(key), Map.of("delayMs", 0));
        } else {
            send("POST", "/api/v1/timers", List.of(Map.of("op", "reschedule", "queue", queue, "timerKey", key, "delayMs", 0,
                "partition", timer.get("partition"), "txn", timer.get("txn"), "payload", timer.get("payload"), "headers", headers(timer))));
        }
        await("the timer " + key + " to fire").until(() -> !timer(queue, key).get("found").booleanValue());
    }

    /**
     * Ends the waits of a queue's messages, for all groups: the delays of pushes, back-offs and snoozes. A wait that begins in the
     * meantime stays. Timers stay too; see {@link #fireTimers}.
     *
     * <p>If the queue has {@code delayedProcessing} or {@code windowBuffer}, the call lowers these options until each group has processed
     * the messages, and then restores them. The consumers of all its groups must therefore be running.
     *
     * @return how many messages were waiting
     */
    public int endDelays(String queue) {
        awaitIntake(queue);
        return new Delays(this, queue).end();
    }

    /** How many messages of a queue wait for the end of their delay. They are not among the {@link #pushed} ones until then. */
    public long delayed(String queue) {
        awaitIntake(queue);
        return get("/api/v1/resources/queues/" + encoded(queue) + "/depth").path("delayed").asLong();
    }

    /**
     * Waits until the queue has the pushes in SQL that have committed so far. The server does that before it looks for any job, and
     * answers 503 if it takes long. It would also wait for what push maintenance has buffered, so the job is in an unusual partition.
     */
    private void awaitIntake(String queue) {
        String anyJob = "/api/v1/resources/queues/" + encoded(queue) + "/jobs/any?partition=%21";
        await("earlier pushes in SQL to reach " + queue)
            .until(() -> sendUnless(HttpURLConnection.HTTP_UNAVAILABLE, "GET", anyJob, null).isPresent());
    }

    /** For waits inside a method, which the failures of other threads must not end. */
    ConditionFactory await(String what) {
        return Awaitility.await(what).pollDelay(Duration.ZERO).pollInterval(POLL_INTERVAL).atMost(patience).pollInSameThread()
            .dontCatchUncaughtExceptions().ignoreExceptionsMatching(failure -> failure.getCause() instanceof HttpTimeoutException);
    }

    private static Map<String, String> headers(JsonNode owner) {
        return owner.path("headers").properties().stream()
            .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, header -> header.getValue().textValue()));
    }

    private JsonNode timer(String queue, String key) {
        return get("/api/v1/timers/" + encoded(queue) + "/" + encoded(key));
    }

    JsonNode get(String path) {
        return send("GET", path, null);
    }

    /** Returns the rows of all pages of a list. The path has a query, and the field {@code next} is the {@code after} of the next page. */
    List<JsonNode> pages(String path, String rows, String next) {
        List<JsonNode> all = new ArrayList<>();
        JsonNode page = get(path);
        page.path(rows).forEach(all::add);
        while (page.hasNonNull(next)) {
            page = get(path + "&after=" + encoded(page.get(next).textValue()));
            page.path(rows).forEach(all::add);
        }
        return all;
    }

    /** A 404 is a response like others, without the fields of what was not found. */
    JsonNode send(String method, String path, Object body) {
        return read(exchange(method, path, body));
    }

    /** Empty if the server refuses the call with this status. */
    Optional<JsonNode> sendUnless(int refusal, String method, String path, Object body) {
        return Optional.of(exchange(method, path, body)).filter(response -> response.statusCode() != refusal).map(this::read);
    }

    private JsonNode read(HttpResponse<byte[]> response) {
        String call = response.request().method() + " " + response.request().uri().toString().substring(server.length());
        if (response.statusCode() >= 400 && response.statusCode() != 404) {
            throw new AssertionError(call + " answered " + response.statusCode() + " " + new String(response.body(), StandardCharsets.UTF_8));
        }
        try (JsonParser parser = new ExactNumbers(JSON.createParser(response.body()))) {
            return parser.nextToken() == null ? JSON.missingNode() : JSON.readTree(parser);
        } catch (IOException e) {
            throw new UncheckedIOException(call, e);
        }
    }

    private HttpResponse<byte[]> exchange(String method, String path, Object body) {
        try {
            HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(server + path)).timeout(patience).method(method,
                body == null ? BodyPublishers.noBody() : BodyPublishers.ofByteArray(JSON.writeValueAsBytes(body)));
            if (token != null) {
                request.header("Authorization", "Bearer " + token);
            }
            return client.send(request.build(), BodyHandlers.ofByteArray());
        } catch (IOException e) {
            throw new UncheckedIOException(method + " " + path, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    static String encoded(String name) {
        return URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
