package dev.lockstep.client;

import dev.lockstep.client.internal.FailedCalls;
import dev.lockstep.internal.WireText;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/** The HTTP calls of a client. They go to one of its servers, and to the next one when that fails. */
final class Calls {
    private static final long MAX_CLAIM_SECONDS = 10;

    /** How the next call of a thread is sent. Steps with equal ways may share a call. The token is null if there is none. */
    record Way(AtomicInteger server, Duration timeout, boolean takesTurns, String token) {
    }

    /** What the copies that send the same tokens have in common. */
    private record OfToken(Heartbeat heartbeat, SharedSteps steps) {
        OfToken() {
            this(new Heartbeat(), new SharedSteps());
        }
    }

    private final Transport http;
    private final List<String> servers;
    private final AtomicInteger current;
    private final Duration timeout;
    private final Supplier<String> token;
    private final Supplier<String> traceparent;
    private final Duration patience;
    private final boolean takesTurns;
    private final OfToken ofToken;
    /** Keys of a client grow, so those of calls at one time are together in the server's index. */
    private final String keyPrefix = UUID.randomUUID() + "-";
    private final AtomicLong keys = new AtomicLong();

    Calls(Transport http, List<URI> servers, Supplier<String> token, Supplier<String> traceparent, Duration timeout, Duration patience) {
        this(http, servers.stream().map(server -> server.toString().replaceFirst("/$", "")).toList(), new AtomicInteger(), token,
            traceparent, timeout, patience, false, new OfToken());
    }

    private Calls(Transport http, List<String> servers, AtomicInteger current, Supplier<String> token, Supplier<String> traceparent,
                  Duration timeout, Duration patience, boolean takesTurns, OfToken ofToken) {
        this.http = http;
        this.servers = servers;
        this.current = current;
        this.timeout = timeout;
        this.token = token;
        this.traceparent = traceparent;
        this.patience = patience;
        this.takesTurns = takesTurns;
        this.ofToken = ofToken;
    }

    Calls with(Duration otherPatience) {
        return new Calls(http, servers, current, token, traceparent, timeout, otherPatience, takesTurns, ofToken);
    }

    Calls with(Supplier<String> otherToken) {
        return new Calls(http, servers, current, otherToken, traceparent, timeout, patience, takesTurns, new OfToken());
    }

    /** Returns a copy that wraps exceptions of the token supplier in a {@link FailedCalls.NoTokenException}. */
    Calls markingMissingTokens() {
        return with(() -> {
            try {
                return bearer();
            } catch (Exception e) {
                // a supplier in Kotlin throws checked exceptions too
                if (e instanceof InterruptedException) {
                    Thread.currentThread().interrupt();
                }
                throw new FailedCalls.NoTokenException(e);
            }
        });
    }

    Calls waitingAtMost(Duration limit) {
        return new Calls(http, servers, current, token, traceparent, limit.compareTo(timeout) < 0 ? limit : timeout, patience, takesTurns,
            ofToken);
    }

    /** Returns a copy whose calls count towards the {@link SendLimit}. */
    Calls takingTurns() {
        return new Calls(http, servers, current, token, traceparent, timeout, patience, true, ofToken);
    }

    /** Returns a copy for background calls. It uses the current server, and its failures do not make other calls fail over. */
    Calls aside() {
        return new Calls(http, servers, new AtomicInteger(current.get()), token, traceparent, timeout, patience, takesTurns, ofToken);
    }

    /** For each server, calls that go to it alone, wait so long and are not repeated. */
    List<Calls> toEach(Duration limit) {
        return servers.stream().map(server -> new Calls(http, List.of(URI.create(server)), token, traceparent, limit, Duration.ZERO))
            .toList();
    }

    /** Of the consumers of all clients that share these connections and this token. */
    Heartbeat heartbeat() {
        return ofToken.heartbeat();
    }

    /** Each consumer has its own, so a stop that interrupts it disturbs no other. */
    SharedSteps sharedSteps() {
        return ofToken.steps();
    }

    /** Asks for the token, which may depend on the thread. */
    Way way() {
        return new Way(current, timeout, takesTurns, bearer());
    }

    /** Of the trace that this thread is in, or null. */
    String traceparent() {
        return traceparent.get();
    }

    /** Whether this client, or one that was derived from it, has received a successful response. */
    boolean hasSucceeded() {
        return http.hasSucceeded();
    }

    /** What this client, and those that share its connections, have configured. */
    ConfiguredQueues configured() {
        return http.configured();
    }

    /** Configures the queue again if this response to a pop shows that it is a new one. */
    void follow(String queue, HttpResponse<String> pop) {
        configured().follow(this, queue, pop);
    }

    String server() {
        return String.join(" or ", servers);
    }

    boolean hasPatience(long firstFailureNanos) {
        return Duration.ofNanos(System.nanoTime() - firstFailureNanos).compareTo(patience) < 0;
    }

    /** Waits before a failed call is repeated. False if the patience has ended, or the thread is interrupted. */
    boolean awaitRepetition(int failures, long firstFailureNanos) {
        if (!hasPatience(firstFailureNanos)) {
            return false;
        }
        try {
            Thread.sleep(failures < servers.size() ? 0 : Math.min(1000, 50L << Math.min(failures, 5)));
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** A POST that is not repeated. */
    HttpResponse<String> post(String path, String body, Map<String, String> headers) throws IOException, InterruptedException {
        return send("POST", path, body, headers, Duration.ZERO);
    }

    /** The same with the token that was asked for before. */
    HttpResponse<String> post(String path, String body, Map<String, String> headers, Way way) throws IOException, InterruptedException {
        return inTurn(() -> sendNow("POST", path, body, headers, Duration.ZERO, way.token()));
    }

    /** Any call, likewise. @param wait for how long the server may hold it back */
    HttpResponse<String> send(String method, String path, String body, Map<String, String> headers, Duration wait)
            throws IOException, InterruptedException {
        return inTurn(() -> sendNow(method, path, body, headers, wait, bearer()));
    }

    private HttpResponse<String> inTurn(SendLimit.Send<HttpResponse<String>> send) throws IOException, InterruptedException {
        return takesTurns ? http.sendLimit.inTurn(timeout, send) : send.run();
    }

    private HttpResponse<String> sendNow(String method, String path, String body, Map<String, String> headers, Duration wait, String bearer)
            throws IOException, InterruptedException {
        int server = current.get();
        HttpRequest.Builder request = request(server, path, wait, bearer)
            .method(method, HttpRequest.BodyPublishers.ofString(WireText.encodableJson(body)));
        headers.forEach(request::header);
        try {
            HttpResponse<String> response = http.send(request.build());
            if (FailedCalls.isUnavailable(response.statusCode())) {
                leave(server);
            }
            return response;
        } catch (IOException e) {
            leave(server);
            throw e;
        }
    }

    /**
     * The header that lets a long poll wait for a slow claim. Otherwise the server releases the claimed messages, and the caller's next pop
     * may overtake them.
     */
    Map<String, String> awaitingClaims(Duration wait) {
        long seconds = wait.toSeconds() + Math.min(MAX_CLAIM_SECONDS, timeout.toSeconds() - 1);
        return wait.isZero() ? Map.of() : Map.of("Prefer", "wait=" + Math.max(0, seconds));
    }

    /** Calls that fail together move on by one server. */
    private void leave(int server) {
        current.compareAndSet(server, (server + 1) % servers.size());
    }

    /** A name for a path or a query. */
    static String encoded(String text) {
        return URLEncoder.encode(WireText.requireUnicode(text), StandardCharsets.UTF_8).replace("+", "%20");
    }

    /** A new {@code Idempotency-Key}. */
    String newKey() {
        return keyPrefix + keys.incrementAndGet();
    }

    private HttpRequest.Builder request(int server, String path, Duration wait, String bearer) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(servers.get(server) + path)).timeout(timeout.plus(wait))
            .header("Content-Type", "application/json");
        return bearer == null ? request : request.header("Authorization", "Bearer " + bearer.strip());
    }

    private String bearer() {
        String bearer = token.get();
        if (bearer != null && !WireText.isPrintableAscii(bearer.strip())) {
            throw new IllegalArgumentException("the token has a character that an HTTP header cannot hold");
        }
        return bearer;
    }
}
