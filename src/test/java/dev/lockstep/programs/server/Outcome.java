package dev.lockstep.programs.server;

import java.util.List;

/**
 * What a program has stored. Each row and its message have a number, in the order in which the program reached them.
 *
 * @param committed the numbers whose transaction did not fail
 * @param refusals the exceptions in transactions that had not failed
 */
record Outcome(Program program, List<Integer> committed, List<Integer> rows, List<Integer> messages, String refusals) {
    enum Verdict {
        OBEYS,
        /** A row lacks its message, or a message its row. */
        SPLITS_TWINS,
        /** A call or a commit threw although the program had not failed. */
        IS_REFUSED,
        /** A transaction that failed has stored something, or one that succeeded has not. */
        IGNORES_ITS_TRANSACTION
    }

    Verdict verdict() {
        if (!rows.equals(messages)) {
            return Verdict.SPLITS_TWINS;
        }
        if (!refusals.isEmpty()) {
            return Verdict.IS_REFUSED;
        }
        return rows.equals(committed) ? Verdict.OBEYS : Verdict.IGNORES_ITS_TRANSACTION;
    }

    @Override
    public String toString() {
        return "%s// %s: expected %s, but has the rows %s and the messages %s. %s%n".formatted(program, verdict(), committed, rows,
            messages, refusals);
    }
}
