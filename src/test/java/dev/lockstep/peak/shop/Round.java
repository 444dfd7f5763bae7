package dev.lockstep.peak.shop;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;

/** Calls that wait in their transactions until the pool is empty. Then they run, and keep their connections until all have ended. */
final class Round {
    private static final String WAITING = "waiting";
    private static final Map<String, Round> ALL = new ConcurrentHashMap<>();

    private final Map<String, String> outcomes = new ConcurrentHashMap<>();
    private final CompletableFuture<Void> filled = new CompletableFuture<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    interface Action {
        void run() throws Exception;
    }

    static Round of(String name) {
        return ALL.computeIfAbsent(name, any -> new Round());
    }

    /** "ok", or the exception and its causes in one line. */
    static String outcomeOf(Action action) {
        try {
            action.run();
            return "ok";
        } catch (Exception e) {
            return Stream.<Throwable>iterate(e, Objects::nonNull, Throwable::getCause).limit(10).map(Throwable::toString)
                .collect(Collectors.joining(" < ")).replace('\n', ' ');
        }
    }

    /** Does nothing the second time, for a message that is delivered again. */
    void call(String name, Action action) throws Exception {
        if (outcomes.putIfAbsent(name, WAITING) == null) {
            filled.get(90, TimeUnit.SECONDS);
            outcomes.put(name, outcomeOf(action));
            if (!outcomes.containsValue(WAITING)) {
                ended.complete(null);
            }
            ended.get(90, TimeUnit.SECONDS);
        }
    }

    /** Takes the rest of the pool until the calls have ended. Must run outside a transaction. */
    void fill(DataSource pool) throws Exception {
        List<Connection> taken = new ArrayList<>();
        try {
            while (true) {
                taken.add(pool.getConnection());
            }
        } catch (SQLException exhausted) {
            filled.complete(null);
            ended.get(90, TimeUnit.SECONDS);
        } finally {
            for (Connection connection : taken) {
                connection.close();
            }
        }
    }

    String report() {
        return outcomes.entrySet().stream().map(Object::toString).collect(Collectors.joining("\n"));
    }
}
