package dev.lockstep.client;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.lockstep.jms.LockstepConnectionFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * A reverse proxy for the test server. It can answer in the server's place, change or hold back its answers, and act as if it were away.
 * Like nginx by default, it replaces the header Host with the server's address.
 */
public final class Gateway implements AutoCloseable {
    public static final URI SERVER = URI.create("http://localhost:" + Integer.getInteger("test.http.port"));
    private static final Set<String> OF_A_CONNECTION = Set.of("host", "connection", "content-length", "transfer-encoding");

    /** What becomes of each call that arrives. */
    public enum Mode { FORWARD, REFUSE, FREEZE }

    /** @param forwards whether the server gets the step all the same */
    record Answer(boolean forwards, int status, String body) {
    }

    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final HttpServer proxy = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 1000);
    private final Queue<String> calls = new ConcurrentLinkedQueue<>();
    private final AtomicInteger steps = new AtomicInteger();
    private final IntFunction<Answer> answers;
    private final UnaryOperator<Answer> responses;
    private volatile UnaryOperator<String> paths;
    private volatile Mode mode = Mode.FORWARD;
    private volatile Predicate<String> isRefused = body -> false;
    private volatile BiConsumer<Headers, String> watcher = (_, _) -> { };
    private volatile int statusOfRefusal;
    private volatile Predicate<String> holds = answer -> false;
    private volatile boolean hasHeld;
    private volatile Map<String, Duration> delays = Map.of();

    /** Passes all calls until it is told otherwise. */
    public Gateway() throws IOException {
        this(step -> null);
    }

    /** @param locations for each start of a path that is forwarded, what replaces it. Other paths get 404 */
    public Gateway(Map<String, String> locations) throws IOException {
        this();
        proxy.removeContext("/");
        locations.forEach(this::route);
    }

    /** @param answers for each step by its number, from 0; null for the answer of the server */
    Gateway(IntFunction<Answer> answers) throws IOException {
        this(answers, UnaryOperator.identity());
    }

    /** @param responses sees and may change what the server answers to any call */
    Gateway(IntFunction<Answer> answers, UnaryOperator<Answer> responses) throws IOException {
        this(answers, responses, UnaryOperator.identity());
    }

    /** @param paths changes the path and query of a call */
    Gateway(IntFunction<Answer> answers, UnaryOperator<Answer> responses, UnaryOperator<String> paths) throws IOException {
        this.answers = answers;
        this.responses = responses;
        this.paths = paths;
        proxy.setExecutor(threads);
        route("/", "/");
        proxy.start();
    }

    private void route(String start, String replacement) {
        proxy.createContext(start, exchange -> {
            try (exchange) {
                serve(exchange, replacement + exchange.getRequestURI().toString().substring(start.length()));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    private void serve(HttpExchange exchange, String target) throws IOException, InterruptedException {
        String path = exchange.getRequestURI().getPath();
        calls.add(path);
        delays.forEach((end, delay) -> LockSupport.parkNanos(path.endsWith(end) ? delay.toNanos() : 0));
        waitWhile(() -> mode == Mode.FREEZE);
        Answer own = mode == Mode.REFUSE ? new Answer(false, 503, "")
            : path.endsWith("/transaction") ? answers.apply(steps.getAndIncrement()) : null;
        Answer real = own == null || own.forwards() ? responses.apply(forward(exchange, target)) : null;
        Answer answer = own == null ? real : own;
        if (holds.test(path + " " + answer.body())) {
            hasHeld = true;
            waitWhile(() -> holds.test(path + " " + answer.body()));
        }
        byte[] body = answer.body().getBytes(StandardCharsets.ISO_8859_1);
        exchange.sendResponseHeaders(answer.status(), body.length == 0 ? -1 : body.length);
        exchange.getResponseBody().write(body);
    }

    /** The answer has a character for each byte, so that any body passes unchanged. */
    private Answer forward(HttpExchange exchange, String target) throws IOException, InterruptedException {
        byte[] body = exchange.getRequestBody().readAllBytes();
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(SERVER + paths.apply(target)))
            .method(exchange.getRequestMethod(), HttpRequest.BodyPublishers.ofByteArray(body));
        watcher.accept(exchange.getRequestHeaders(), new String(body, StandardCharsets.UTF_8));
        if (isRefused.test(new String(body, StandardCharsets.UTF_8))) {
            return new Answer(false, statusOfRefusal, "");
        }
        passOn(exchange.getRequestHeaders(), request::header);
        HttpResponse<String> response = http.send(request.build(), HttpResponse.BodyHandlers.ofString(StandardCharsets.ISO_8859_1));
        passOn(response.headers().map(), exchange.getResponseHeaders()::add);
        return new Answer(true, response.statusCode(), response.body());
    }

    private static void passOn(Map<String, List<String>> headers, BiConsumer<String, String> to) {
        headers.keySet().stream().filter(name -> !OF_A_CONNECTION.contains(name.toLowerCase(Locale.ROOT)))
            .forEach(name -> headers.get(name).forEach(value -> to.accept(name, value)));
    }

    private synchronized void waitWhile(BooleanSupplier condition) throws InterruptedException {
        while (condition.getAsBoolean()) {
            wait();
        }
    }

    public synchronized void set(Mode next) {
        mode = next;
        notifyAll();
    }

    /** Shows the headers and the body of each call that it is about to forward. */
    void watch(BiConsumer<Headers, String> each) {
        watcher = each;
    }

    /** Answers 403 to the calls whose body matches. */
    void refuse(Predicate<String> bodies) {
        refuse(403, bodies);
    }

    public void refuse(int status, Predicate<String> bodies) {
        statusOfRefusal = status;
        isRefused = bodies;
    }

    /** Holds back the answers whose path and body have this text. The server has done their work. */
    public void hold(String text) {
        holds = answer -> answer.contains(text);
    }

    /** Acts as a slow network for the calls whose path ends like this. */
    public void delay(String end, Duration delay) {
        delays = Map.of(end, delay);
    }

    public boolean hasHeld() {
        return hasHeld;
    }

    public synchronized void letGo() {
        holds = answer -> false;
        notifyAll();
    }

    /** Answers as a server that has no such routes. */
    public void without(String... routes) {
        paths = path -> List.of(routes).contains(URI.create(path).getPath()) ? "/api/v1/unknown" : path;
    }

    public int port() {
        return proxy.getAddress().getPort();
    }

    private LockstepClient client() {
        return new LockstepClient(URI.create("http://localhost:" + port()));
    }

    public LockstepClient client(Duration patience) {
        return client().patience(patience);
    }

    public LockstepConnectionFactory factory() {
        return new LockstepConnectionFactory(client());
    }

    /** How many calls have arrived whose path has this text. */
    public long calls(String text) {
        return calls.stream().filter(path -> path.contains(text)).count();
    }

    /** How many steps have arrived. */
    int steps() {
        return steps.get();
    }

    @Override
    public void close() {
        proxy.stop(0);
        threads.shutdownNow();
    }
}
