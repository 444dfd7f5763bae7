package dev.lockstep.model;

import java.util.function.Predicate;
import java.util.regex.Pattern;

/** The kinds of commits that a history aims at, recognized by the text of their transactions. */
enum Commit implements Predicate<String> {
    APPEND("insert into lockstep\\.(message|delayed_message|intake)\\b|lockstep\\.append_message"),
    /** The commit of a pop, whose transaction reads the payloads of a history's messages. */
    CLAIM(Commit.DELIVERY, "\"number\":"),
    SETTLEMENT(Commit.DELIVERY),
    OPTIONS("update lockstep\\.queue\\b"),
    GROUP("(insert into|update) lockstep\\.consumer_group\\b"),
    TIMER("(insert into|update|delete from) lockstep\\.timer\\b"),
    CANCELLATION("update lockstep\\.message\\b|delete from lockstep\\.delayed_message\\b"),
    DELAY("(update|delete from) lockstep\\.delayed_message\\b"),
    LETTER("delete from lockstep\\.dead_letter\\b"),
    PURGE("lockstep\\.purged_range\\b"),
    RETENTION("delete from lockstep\\.message\\b");

    private static final String DELIVERY =
        "(insert into|update|delete from) lockstep\\.(cursor|open_message)\\b|lockstep\\.close_open_message";

    private final Predicate<String> writes;
    private final String reads;

    Commit(String writes) {
        this(writes, "");
    }

    Commit(String writes, String reads) {
        this.writes = Pattern.compile(writes).asPredicate();
        this.reads = reads;
    }

    @Override
    public boolean test(String transaction) {
        return transaction.contains(reads) && writes.test(transaction);
    }

    Predicate<String> with(String text) {
        return transaction -> transaction.contains(text) && test(transaction);
    }
}
