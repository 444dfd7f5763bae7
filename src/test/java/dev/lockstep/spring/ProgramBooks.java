package dev.lockstep.spring;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * What a {@link Program} has done, and the rule for what it may have stored: the rows and messages of a declared transaction are all
 * stored, or none. The manual names three exceptions:
 *
 * <ul>
 *   <li>a template that an {@code afterCommit} callback calls commits with the later work of the callbacks
 *   <li>with autocommit, a joined method's SQL before its first push is stored if it begins a second transaction, or never pushes
 *   <li>another manager's transaction in a joined template commits its own rows and messages, unless that template has pushed before
 * </ul>
 *
 * <p>A JMS send outside a transaction, or in a read-only one, is stored whatever becomes of the rows. So is a request whose sender waits,
 * and the report of an error handler. A method that begins a transaction, or joins a listener's, runs at its isolation or not at all.
 */
final class ProgramBooks {
    /** The log says this if the pushes of callbacks could not commit. */
    static final String LOSS_REPORT = "pushes of afterCommit callbacks are lost";

    /** A transaction that the program has declared. */
    static final class Declared {
        /** Null unless this is a savepoint. */
        final Declared outer;
        /** Whether Spring has begun it on Lockstep's data source. */
        final boolean isReal;
        final boolean hasOtherManager;
        /** Whether a JMS send in it must commit with it, or be refused. */
        boolean bindsJms = true;
        boolean isAnnotated;
        boolean hasFailed;
        boolean hasPushed;
        /** Something has gone wrong in it, so it may be refused. */
        boolean isDisturbed;
        boolean isSplit;

        Declared(Declared outer, boolean isReal, boolean hasOtherManager) {
            this.outer = outer;
            this.isReal = isReal;
            this.hasOtherManager = hasOtherManager;
        }

        Declared root() {
            return outer == null ? this : outer.root();
        }

        boolean isBeforePush() {
            return !hasPushed || isSplit;
        }

        boolean isUndone() {
            return hasFailed || outer != null && outer.isUndone();
        }
    }

    /** A row, a message, or both. */
    static final class Entry {
        final String name;
        /** Null outside a declared transaction. */
        final Declared declared;
        final boolean isInCallback;
        boolean hasRow;
        boolean isJdbc;
        boolean isAutocommitted;
        /** Whether its row would have committed at once without Lockstep, and waits for a push. */
        boolean isHeld;
        /** Whether an {@code afterCommit} callback has made it outside any method. */
        boolean isDirect;
        /** Whether its callback belongs to a transaction that Spring has committed. */
        boolean followsRealCommit;
        boolean isPushed;
        boolean isSentAlone;
        boolean wasRowFirst;
        boolean isInFailedMethod;
        /** Whether the callback has made it in an annotated method that has failed. */
        boolean isUndone;

        private Entry(String name, Declared declared, boolean isInCallback) {
            this.name = name;
            this.declared = declared;
            this.isInCallback = isInCallback;
        }
    }

    private final List<Entry> entries = new ArrayList<>();
    private final List<String> faults = new ArrayList<>();
    private boolean hasReportedLoss;
    private boolean hasFailingSql;
    private boolean hasFailedMethod;

    Entry enter(String name, Declared declared, boolean isInCallback) {
        entries.add(new Entry(name, declared, isInCallback));
        return entries.get(entries.size() - 1);
    }

    void noteFailure(Declared declared) {
        if (declared != null) {
            declared.root().isDisturbed = true;
        }
    }

    int size() {
        return entries.size();
    }

    void noteFailedMethod(int firstEntry, Predicate<Entry> isUndone) {
        hasFailedMethod = true;
        for (Entry entry : entries.subList(firstEntry, entries.size())) {
            entry.isInFailedMethod = true;
            entry.isUndone |= isUndone.test(entry);
        }
    }

    /** The second transaction must see the rows that would have committed at once. */
    void noteSuspension() {
        entries.stream().filter(entry -> entry.isHeld && (entry.declared == null || entry.declared.root().isBeforePush()))
            .forEach(entry -> entry.isAutocommitted = true);
    }

    void noteReportedLoss() {
        hasReportedLoss = true;
    }

    void noteFailingSql() {
        hasFailingSql = true;
    }

    void noteWrongRefusal(RuntimeException refusal) {
        noteFault("a plain transaction was refused: " + refusal);
    }

    void noteFault(String fault) {
        faults.add(fault);
    }

    List<String> violations(Set<String> rows, Set<String> messages) {
        List<String> found = new ArrayList<>(faults);
        for (Entry entry : entries) {
            boolean row = rows.contains(entry.name);
            boolean message = messages.contains(entry.name);
            // a send in the callback of a joined method joins too, so it may roll back with its row
            boolean isUndone = entry.isInCallback && !entry.followsRealCommit && entry.isInFailedMethod && !row;
            if (entry.isSentAlone ? !message && !isUndone || !isAllowed(entry, row, false) : !isAllowed(entry, row, message)) {
                found.add(entry.name + ": " + (row ? "a row" : "no row") + " and " + (message ? "a message" : "no message"));
            }
        }
        return found;
    }

    private boolean isAllowed(Entry entry, boolean row, boolean message) {
        if (message && !entry.isPushed) {
            return false;
        }
        if (entry.declared == null) {
            return !entry.isPushed || isAllowedWithoutTransaction(entry, row, message);
        }
        Declared root = entry.declared.root();
        boolean areTwins = !entry.isPushed || !entry.hasRow || row == message || row && entry.isAutocommitted;
        if (root.isSplit) {
            return areTwins;
        }
        if (entry.declared.isUndone()) {
            // a transaction of Spring's without a push is not Lockstep's to end
            return !message && (!row || entry.isAutocommitted || !root.hasPushed && (root.isReal || root.hasOtherManager || entry.isHeld));
        }
        return !root.hasPushed || row == entry.hasRow && message == entry.isPushed;
    }

    /**
     * The push of a listener or a callback commits at once, with its earlier SQL. Its later SQL commits unless something fails. The push of
     * a method in a callback commits with all its SQL, unless the method fails or the log reports its loss.
     */
    private boolean isAllowedWithoutTransaction(Entry entry, boolean row, boolean message) {
        if (entry.isDirect && message) {
            return row || !entry.isJdbc || !entry.wasRowFirst && (hasFailingSql || hasFailedMethod);
        }
        if (entry.isDirect && entry.followsRealCommit) {
            return false;
        }
        if (entry.isInCallback) {
            return (entry.isUndone ? !message : message || hasReportedLoss || entry.isInFailedMethod)
                && (!entry.isJdbc || row == message || row && entry.isAutocommitted);
        }
        return message && (row || !entry.isJdbc || !entry.wasRowFirst && hasFailingSql);
    }
}
