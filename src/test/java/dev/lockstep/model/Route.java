package dev.lockstep.model;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The calls that write, and what a client can do if it does not learn their outcome. The first one that matches counts. */
enum Route {
    POP("GET pop/.*|POST pull/take|POST transaction with a pop", Commit.CLAIM, Recovery.NONE, ""),
    PUSH("POST push", Commit.APPEND, Recovery.KEY, "[]"),
    ACK("POST ack.*", Commit.SETTLEMENT, Recovery.KEY, ""),
    PUSHING_STEP("POST transaction with a push", Commit.APPEND, Recovery.KEY, ""),
    ACKING_STEP("POST transaction", Commit.SETTLEMENT, Recovery.KEY, ""),
    TIMER("(POST|DELETE) timers.*", Commit.TIMER, Recovery.KEY, ""),
    CANCEL("DELETE .*/jobs/.*", Commit.CANCELLATION, Recovery.KEY, "{\"outcome\":\"cancelled\"}"),
    CANCEL_BY_FILTER("POST .*/cancel-jobs", Commit.CANCELLATION, Recovery.NONE, ""),
    EXTEND("POST lease/.*|POST pull/shorten", Commit.SETTLEMENT, Recovery.REPEAT, ""),
    SEEK("POST .*/seek", Commit.SETTLEMENT, Recovery.REPEAT, ""),
    PURGE("DELETE .*/messages", Commit.PURGE, Recovery.REPEAT, ""),
    GROUP("POST pull/open|POST .*/subscription", Commit.GROUP, Recovery.REPEAT, ""),
    CONFIGURE("POST configure", Commit.OPTIONS, Recovery.NONE, "{}"),
    SKIP("POST .*/skip", Commit.SETTLEMENT, Recovery.NONE, "{}"),
    HELP("POST .*/(retry|release)", Commit.SETTLEMENT, Recovery.NONE, "{}"),
    END_DELAY("(POST|DELETE) .*/delayed/.*", Commit.DELAY, Recovery.NONE, "{\"found\":true}"),
    DELETE_LETTER("POST dlq/delete", Commit.LETTER, Recovery.NONE, "{}"),
    REPLAY("POST dlq/.*/replay", Commit.LETTER, Recovery.NONE, "");

    /** A client retries with an {@code Idempotency-Key}, repeats the call unchanged, or does not retry. */
    enum Recovery { KEY, REPEAT, NONE }

    final Commit commit;
    final Recovery recovery;
    /** The response that the model can assume if the call has committed. Empty if it needs the real response. */
    final Optional<String> implied;
    private final String pattern;

    Route(String pattern, Commit commit, Recovery recovery, String implied) {
        this.pattern = pattern;
        this.commit = commit;
        this.recovery = recovery;
        this.implied = Optional.of(implied).filter(text -> !text.isEmpty());
    }

    /** Empty if the call only reads. */
    static Optional<Route> of(String method, String path, Object body) {
        String part = !path.equals("transaction") ? "" : ((Map<?, ?>) body).containsKey("pop") ? " with a pop"
            : body.toString().contains("type=push") ? " with a push" : "";
        return Stream.of(values()).filter(route -> (method + " " + path + part).matches(route.pattern)).findFirst();
    }

    boolean isCommon() {
        return this == PUSH || this == ACK || this == ACKING_STEP || this == CONFIGURE || this == TIMER;
    }

    /** Whether a history can go on if the call has committed, and its answer is lost. */
    boolean bearsSilence() {
        return this == POP || recovery != Recovery.NONE || implied.isPresent();
    }
}
