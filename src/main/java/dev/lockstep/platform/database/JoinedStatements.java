package dev.lockstep.platform.database;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;

/**
 * The texts of frequent pipelines. Hibernate and the driver look a text up for each execution. If it is the same object each time, nobody
 * has to build, hash and compare its thousands of characters.
 */
@NullMarked
final class JoinedStatements {
    private static final int MAX_TEXTS = 1000;
    /** Longer pipelines repeat a statement for each of their rows, so they hardly come again. */
    private static final int MAX_STATEMENTS = 16;
    private static final Map<List<String>, String> TEXTS = new ConcurrentHashMap<>();

    private JoinedStatements() {
    }

    /** @param statements must not change afterwards */
    static String of(List<String> statements) {
        if (statements.size() > MAX_STATEMENTS) {
            return join(statements);
        }
        if (TEXTS.size() >= MAX_TEXTS) {
            TEXTS.clear();
        }
        return TEXTS.computeIfAbsent(statements, JoinedStatements::join);
    }

    static String join(List<String> statements) {
        return String.join(";\n", statements);
    }
}
