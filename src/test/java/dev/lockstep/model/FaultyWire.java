package dev.lockstep.model;

import static dev.lockstep.model.Judge.require;

import dev.lockstep.model.Route.Recovery;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.HttpLine;
import dev.lockstep.testing.Json;
import dev.lockstep.testing.ServerProcess;
import dev.lockstep.testing.relay.AimedCommit;
import dev.lockstep.testing.relay.Fate;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;

/**
 * Sends each call to one of two nodes, and gives some commits a {@link Mishap}. It reacts as docs/errors.md tells a client to, so the
 * model learns what must have happened: an error code means that nothing is written, and an idempotency key means that the call is applied
 * once.
 */
final class FaultyWire extends Wire {
    /** The percentage of commits that get a mishap, for common and for rare kinds of calls. */
    private static final int PERCENT_OF_COMMON = 30;
    private static final int PERCENT_OF_RARE = 80;

    private final FaultyNodes nodes;
    private final long seed;
    private History history;
    /** These dice are separate from the history's, whose draws must not depend on what the server does. */
    private Dice dice;
    private volatile int spared = 1;
    /** Whether the step has written nothing yet, so that it can be given up. */
    private boolean isBlank;

    /** The first call of a step has written nothing, and the client does not repeat it. */
    private static final class GivenUp extends RuntimeException {
    }

    private record Call(ServerProcess node, String method, String path, Object body, Map<String, String> headers) {
        Response send() {
            return node.http().send(method, API + path, body, headers);
        }

        CompletableFuture<Response> sendAsync() {
            return node.http().sendAsync(method, API + path, body, headers);
        }

        HttpLine sendOnLine() {
            String text = body == null ? "" : Json.write(body);
            StringBuilder head = new StringBuilder(method + " " + API + path + " HTTP/1.1\r\nHost: localhost\r\n");
            headers.forEach((name, value) -> head.append(name).append(": ").append(value).append("\r\n"));
            return HttpLine.to(node.httpPort()).send(head + (body == null ? ""
                : "Content-Type: application/json\r\nContent-Length: " + text.length() + "\r\n") + "\r\n" + text);
        }

        Call to(ServerProcess other) {
            return new Call(other, method, path, body, headers);
        }
    }

    FaultyWire(FaultyNodes nodes, long seed) {
        super(nodes.get(seed).http(), nodes.database, false);
        this.nodes = nodes;
        this.seed = seed;
        dice = new Dice(seed, 0);
    }

    @Override
    boolean isFaulty() {
        return true;
    }

    @Override
    void step(History of, Runnable action) {
        history = of;
        dice = new Dice(seed + Integer.MAX_VALUE, history.step());
        isBlank = history.step() > 0;
        spared--;
        try {
            action.run();
        } catch (GivenUp e) {
            history.log("  the client gives the call up");
        } finally {
            spared++;
        }
        history.awaitNoStrayLease();
    }

    @Override
    void sparing(Runnable code) {
        isBlank = false;
        spared++;
        try {
            code.run();
        } finally {
            spared--;
        }
    }

    @Override
    Optional<Mishap> anyMishap() {
        return mishap(PERCENT_OF_RARE);
    }

    private Optional<Mishap> mishap(int percent) {
        return spared == 0 && dice.percent(percent) ? Optional.of(Mishap.draw(dice)) : Optional.empty();
    }

    /** Draws no mishap while a consumer runs, because the relay could not distinguish its commits from those of the call. */
    private Optional<Mishap> mishapOfCall(boolean isCommon) {
        return history == null || history.consumerRuns ? Optional.empty() : mishap(isCommon ? PERCENT_OF_COMMON : PERCENT_OF_RARE);
    }

    private synchronized ServerProcess anyNode() {
        return nodes.get(dice.below(2));
    }

    @Override
    boolean strike(String what, Optional<Mishap> mishap, Predicate<String> commit, Runnable code) {
        isBlank = false;
        if (mishap.isEmpty()) {
            code.run();
            return false;
        }
        AimedCommit aimed = nodes.relay.aim(mishap.get().fate(), commit).releaseAfter(mishap.get().hold());
        try {
            code.run();
        } finally {
            end(aimed, mishap.get(), what);
        }
        return aimed.isCaught();
    }

    /** Returns when the mishap is over. */
    private void end(AimedCommit aimed, Mishap mishap, String what) {
        if (!aimed.spare()) {
            aimed.awaitEnd();
            history.log("  ! the commit of %s is %s", what, mishap);
            nodes.count(what, mishap.fate());
            nodes.awaitDatabase();
        }
    }

    /** The jobs that a history runs itself try again after a failure, as their threads would. */
    @Override
    Response inside(String what, Map<String, Object> parameters) {
        boolean isJob = what.equals("retain") || what.equals("append");
        return ServedQueue.await(() -> super.inside(what, parameters), response -> !isJob || response.status() != 503);
    }

    @Override
    Response send(String method, String path, Object body) {
        Optional<Route> found = Route.of(method, path, body).filter(route -> route != Route.POP);
        if (found.isEmpty()) {
            return repeatRefused(new Call(anyNode(), method, path, body, Map.of()));
        }
        Route route = found.get();
        boolean mayGiveUp = isBlank;
        isBlank = false;
        Optional<Mishap> mishap = mishapOfCall(route.isCommon())
            .filter(one -> route.bearsSilence() || one.fate().isAnswered() || !one.fate().commits());
        boolean leaves = mishap.filter(one -> one.fate().isAnswered() && route.bearsSilence() && dice.percent(50)).isPresent();
        boolean needsKey = mishap.isEmpty() || route.implied.isEmpty() && (leaves || isSilent(mishap.get().fate()));
        boolean hasKey = route.recovery == Recovery.KEY && (needsKey || dice.percent(40));
        Call call = new Call(anyNode(), method, path, body, hasKey ? Map.of("Idempotency-Key", UUID.randomUUID().toString()) : Map.of());
        if (mishap.isEmpty()) {
            return hasKey ? repeat(call) : repeatRefused(call);
        }
        Fate fate = mishap.get().fate();
        AimedCommit aimed = nodes.relay.aim(fate, route.commit.with(history.queue.name).or(byIds(route)));
        try {
            Optional<Response> response = attempt(call, aimed, mishap.get(), leaves, () -> { });
            if (response.isPresent()) {
                return response.get();
            }
            if (hasKey && fate.commits()) {
                // the retry may arrive before the first commit has reached the database
                return repeat(call.to(anyNode()));
            }
        } finally {
            end(aimed, mishap.get(), route + (leaves ? " (client gone)" : ""));
            nodes.awaitIdle(call.node());
        }
        if (!fate.commits() && mayGiveUp && dice.percent(60)) {
            throw new GivenUp();
        }
        return fate.commits() && route.implied.isPresent() ? new Response(200, route.implied.get(), null)
            : repeatRefused(call.to(anyNode()));
    }

    /** Matches settlements by their kind alone: these calls need not name their queue, and no periodic job makes the same writes. */
    private static Predicate<String> byIds(Route route) {
        return transaction -> route.commit == Commit.SETTLEMENT && route.commit.test(transaction);
    }

    private static boolean isSilent(Fate fate) {
        return fate.commits() && !fate.isAnswered();
    }

    @Override
    Pop pop(String method, String path, Object body, Runnable meanwhile) {
        isBlank = false;
        Call call = new Call(anyNode(), method, path, body, Map.of());
        boolean waits = path.contains("wait=true");
        Optional<Mishap> mishap = mishapOfCall(!waits && body == null);
        if (mishap.isEmpty()) {
            CompletableFuture<Response> response = call.sendAsync();
            sparing(meanwhile);
            return new Pop(Optional.of(isRefusal(response.join()) ? repeatRefused(call) : response.join()), mishap);
        }
        boolean leaves = mishap.get().fate().isAnswered() && !waits && dice.percent(60);
        Optional<Mishap> ofRelease = !waits && (leaves || isSilent(mishap.get().fate())) ? anyMishap() : Optional.empty();
        String what = (waits ? "WAITING_POP" : path.equals("transaction") ? "POPPING_STEP" : "POP") + (leaves ? " (client gone)" : "");
        AimedCommit claim = nodes.relay.aim(mishap.get().fate(), Commit.CLAIM);
        AtomicReference<Optional<Response>> response = new AtomicReference<>();
        strike("RELEASE", ofRelease, Commit.SETTLEMENT.and(Commit.CLAIM.negate()).and(any -> claim.isCaught()), () -> {
            try {
                response.set(attempt(call, claim, mishap.get(), leaves, meanwhile));
            } finally {
                end(claim, mishap.get(), what);
                nodes.awaitIdle(call.node());
            }
            if (response.get().isEmpty()) {
                history.awaitNoStrayLease();
            }
            if (claim.isCaught() && !mishap.get().fate().commits()) {
                nodes.awaitReleases(call.node());
            }
        });
        return new Pop(response.get(), mishap.filter(any -> claim.isCaught()));
    }

    /** Returns empty if the client does not learn the outcome. A client that leaves resets its connection while the commit waits. */
    private Optional<Response> attempt(Call call, AimedCommit aimed, Mishap mishap, boolean leaves, Runnable meanwhile) {
        Response response;
        if (leaves) {
            try (HttpLine line = call.sendOnLine()) {
                ServedQueue.await(() -> aimed.isCaught() || line.hasResponse());
                if (!aimed.spare()) {
                    line.reset();
                    aimed.releaseAfter(mishap.hold());
                    return Optional.empty();
                }
                HttpLine.Response read = line.response();
                response = new Response(read.status(), read.text(), null);
            }
        } else {
            aimed.releaseAfter(mishap.hold());
            CompletableFuture<Response> sent = call.sendAsync();
            sparing(meanwhile);
            response = sent.join();
        }
        boolean isCaught = !aimed.spare();
        if (hasCode(response, "outcome_unknown")) {
            require(isCaught && !mishap.fate().isAnswered(), "the outcome is unknown, although no connection broke");
            return Optional.empty();
        }
        return Optional.of(isRefusal(response) ? repeatRefused(call) : response);
    }

    private static Response repeatRefused(Call call) {
        return ServedQueue.await(call::send, response -> !isRefusal(response));
    }

    private static Response repeat(Call call) {
        return repeat(call.node().http(), call.method(), call.path(), call.body(), call.headers());
    }

    /** Repeats a call with an idempotency key until it gets a definite answer. */
    static Response repeat(Http http, String method, String path, Object body, Map<String, String> key) {
        return ServedQueue.await(() -> http.send(method, API + path, body, key),
            response -> !isRefusal(response) && !hasCode(response, "outcome_unknown"));
    }

    private static boolean isRefusal(Response response) {
        return hasCode(response, "retry");
    }

    private static boolean hasCode(Response response, String code) {
        return response.status() == 503 && response.text().contains('"' + code + '"');
    }
}
