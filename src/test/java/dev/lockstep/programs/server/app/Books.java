package dev.lockstep.programs.server.app;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What one program must have stored. This follows from the statements that ran and the rules of Jakarta EE, not from the server. */
final class Books {
    private final String program;
    private final Map<String, Transaction> writes = new LinkedHashMap<>();
    private final List<String> refusals = new ArrayList<>();
    private int transactions;

    /** A transaction that the program has declared, or a stretch without one. */
    static final class Transaction {
        final int number;
        final boolean isDeclared;
        private volatile boolean isDoomed;

        private Transaction(int number, boolean isDeclared) {
            this.number = number;
            this.isDeclared = isDeclared;
        }

        /** From here on it must roll back, and any call in it may fail. */
        void doom() {
            isDoomed = isDeclared;
        }
    }

    Books(String program) {
        this.program = program;
    }

    synchronized Transaction begin() {
        return new Transaction(++transactions, true);
    }

    Transaction none() {
        return new Transaction(0, false);
    }

    /** Returns the id of the next row and its message. */
    synchronized String write(Transaction transaction) {
        String id = program + "." + (writes.size() + 1);
        writes.put(id, transaction);
        return id;
    }

    /** Notes an exception that the program did not ask for. */
    synchronized void failed(Transaction transaction, Word word, Throwable failure) {
        if (!transaction.isDoomed) {
            StringBuilder causes = new StringBuilder(word.name());
            for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
                causes.append(": ").append(cause);
            }
            refusals.add(causes.toString().replaceAll("\\s+", " "));
        }
    }

    /** A line with the program's name, the ids that must be stored, and the refusals, with tabs between them. */
    synchronized String report() {
        List<String> committed = writes.keySet().stream().filter(id -> !writes.get(id).isDoomed).toList();
        return program + "\t" + String.join(" ", committed) + "\t" + String.join("; ", refusals) + "\n";
    }
}
