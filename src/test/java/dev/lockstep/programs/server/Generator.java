package dev.lockstep.programs.server;

import dev.lockstep.programs.server.app.Entry;
import dev.lockstep.programs.server.app.Statement;
import dev.lockstep.programs.server.app.Word;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.LongStream;

/** Draws a program from a seed. It writes only what Jakarta EE allows, and leaves out the limits that the manual names. */
final class Generator {
    private static final int MAX_DEPTH = 4;

    private final SplittableRandom dice;
    /** Decides which connections are closed in another transaction. */
    private final SplittableRandom closings;
    private final boolean mayFail;

    /** What holds at a place in a program. */
    private enum Fact {
        IN_TRANSACTION,
        IN_HANDLERS_TRANSACTION,
        MAY_USE_USER_TRANSACTION,
        /** WildFly forbids the UserTransaction here, even to an EJB that manages its transactions. */
        IN_TRANSACTIONAL_METHOD,
        /** A connection is open that belongs to this transaction, or like this place to none. */
        HOLDS_CONNECTION,
        COMPLETING,
        /** JPA is flushing this transaction, or may have done so for the last time, so its entity managers must not be used. */
        FLUSHING,
        /** In a callback whose transaction has ended. */
        COMPLETED
    }

    private Generator(long seed) {
        dice = new SplittableRandom(seed);
        closings = new SplittableRandom(~seed);
        mayFail = dice.nextInt(4) > 0;
    }

    static List<Program> programs(long firstSeed, int count) {
        return LongStream.range(firstSeed, firstSeed + count).mapToObj(Generator::program).toList();
    }

    static Program program(long seed) {
        Generator generator = new Generator(seed);
        Entry entry = generator.any(List.of(Entry.SERVLET, Entry.SERVLET, Entry.HANDLER, Entry.REGULAR_HANDLER, Entry.MESSAGE_DRIVEN_BEAN));
        Set<Fact> facts = switch (entry) {
            case SERVLET, REGULAR_HANDLER -> EnumSet.of(Fact.MAY_USE_USER_TRANSACTION);
            case HANDLER, BRIEF_HANDLER -> EnumSet.of(Fact.IN_TRANSACTION, Fact.IN_HANDLERS_TRANSACTION);
            case MESSAGE_DRIVEN_BEAN -> EnumSet.of(Fact.IN_TRANSACTION);
        };
        return new Program(entry, generator.body(facts, 0));
    }

    private List<Statement> body(Set<Fact> facts, int depth) {
        List<Statement> body = new ArrayList<>();
        for (int left = 1 + dice.nextInt(depth < 2 ? 3 : 2); left > 0; left--) {
            boolean isBlock = facts.contains(Fact.COMPLETED)
                || depth < MAX_DEPTH && dice.nextInt(10) < (facts.contains(Fact.IN_TRANSACTION) ? 5 : 9) - depth;
            body.add(isBlock ? block(facts, depth) : twins(facts));
        }
        if (mayFail && dice.nextInt(5) == 0) {
            Word failure = facts.contains(Fact.IN_TRANSACTION) ? any(List.of(Word.THROW, Word.THROW, Word.ROLLBACK_ONLY, Word.BAD_SQL))
                : Word.THROW;
            body.add(failure == Word.THROW ? body.size() : dice.nextInt(body.size() + 1), Statement.of(failure));
        }
        return body;
    }

    private Statement block(Set<Fact> facts, int depth) {
        Word word = any(blocks(facts));
        List<Statement> body = body(inside(word, facts), depth + 1);
        if (word == Word.CONNECTION && closings.nextInt(4) == 0) {
            body.add(new Statement(closings.nextBoolean() ? Word.EJB_REQUIRES_NEW : Word.REQUIRES_NEW, List.of(Statement.of(Word.CLOSE))));
        }
        return new Statement(word, body);
    }

    /** A word that is listed twice is twice as likely. */
    private static List<Word> blocks(Set<Fact> facts) {
        List<Word> words = new ArrayList<>(List.of(Word.EJB_REQUIRES_NEW, Word.REQUIRES_NEW));
        if (facts.contains(Fact.COMPLETED)) {
            // a method that would join the finished transaction is treated like the observer, and has none
            return words;
        }
        words.addAll(List.of(Word.EJB_REQUIRED, Word.REQUIRED, Word.EJB_NOT_SUPPORTED, Word.NOT_SUPPORTED, Word.EJB_BEAN_MANAGED, Word.TRY,
            Word.IN_PROGRESS));
        words.addAll(Collections.nCopies(3, Word.CONNECTION));
        if (facts.contains(Fact.MAY_USE_USER_TRANSACTION) && !facts.contains(Fact.IN_TRANSACTIONAL_METHOD)) {
            words.addAll(Collections.nCopies(facts.contains(Fact.HOLDS_CONNECTION) ? 12 : 4, Word.USER_TRANSACTION));
        }
        if (facts.contains(Fact.IN_TRANSACTION) && !facts.contains(Fact.COMPLETING)) {
            words.addAll(List.of(Word.BEFORE_COMPLETION, Word.AFTER_SUCCESS, Word.AFTER_FAILURE, Word.SYNCHRONIZATION,
                Word.AFTER_COMPLETION, Word.HIBERNATE_LISTENER, Word.ECLIPSELINK_LISTENER));
        }
        return words;
    }

    private static Set<Fact> inside(Word word, Set<Fact> outside) {
        boolean joins = (word == Word.REQUIRED || word == Word.EJB_REQUIRED) && outside.contains(Fact.IN_TRANSACTION);
        Set<Fact> facts = EnumSet.copyOf(outside);
        Set<Fact> kept = joins ? outside : Set.of(Fact.IN_TRANSACTIONAL_METHOD);
        // begin() takes in one open connection, if that belongs to no transaction
        boolean mayBegin = outside.contains(Fact.MAY_USE_USER_TRANSACTION) && !outside.contains(Fact.HOLDS_CONNECTION);
        switch (word) {
            case CONNECTION -> {
                facts.removeIf(fact -> fact == Fact.MAY_USE_USER_TRANSACTION && !mayBegin);
                facts.add(Fact.HOLDS_CONNECTION);
            }
            case USER_TRANSACTION -> {
                facts.remove(Fact.MAY_USE_USER_TRANSACTION);
                facts.add(Fact.IN_TRANSACTION);
            }
            case EJB_REQUIRED, EJB_REQUIRES_NEW -> replace(facts, kept, Fact.IN_TRANSACTION);
            case REQUIRED, REQUIRES_NEW -> replace(facts, kept, Fact.IN_TRANSACTION, Fact.IN_TRANSACTIONAL_METHOD);
            case EJB_BEAN_MANAGED -> replace(facts, kept, Fact.MAY_USE_USER_TRANSACTION);
            case EJB_NOT_SUPPORTED -> replace(facts, kept);
            case NOT_SUPPORTED -> replace(facts, mayBegin ? Set.of(Fact.MAY_USE_USER_TRANSACTION) : Set.of());
            case BEFORE_COMPLETION -> replace(facts, kept, Fact.IN_TRANSACTION, Fact.COMPLETING);
            case SYNCHRONIZATION -> replace(facts, kept, Fact.IN_TRANSACTION, Fact.COMPLETING, Fact.FLUSHING);
            // any later method may flush
            case HIBERNATE_LISTENER, ECLIPSELINK_LISTENER ->
                replace(facts, kept, Fact.IN_TRANSACTION, Fact.COMPLETING, Fact.FLUSHING, Fact.IN_TRANSACTIONAL_METHOD);
            case AFTER_SUCCESS, AFTER_FAILURE, AFTER_COMPLETION -> replace(facts, kept, Fact.COMPLETED);
            default -> { }
        }
        return facts;
    }

    private static void replace(Set<Fact> facts, Set<Fact> kept, Fact... added) {
        facts.retainAll(kept);
        facts.addAll(List.of(added));
    }

    private Statement twins(Set<Fact> facts) {
        List<Word> rows = new ArrayList<>(List.of(Word.JDBC));
        if (facts.contains(Fact.IN_TRANSACTION) && !facts.contains(Fact.FLUSHING)) {
            rows.addAll(List.of(Word.HIBERNATE, Word.ECLIPSELINK));
        }
        if (facts.contains(Fact.HOLDS_CONNECTION)) {
            rows.addAll(Collections.nCopies(4, Word.HELD));
        }
        List<Word> messages = new ArrayList<>(List.of(Word.APPLY, Word.APPLY_AT_COMMIT, Word.TIMER, Word.JMS));
        if (facts.contains(Fact.IN_HANDLERS_TRANSACTION)) {
            messages.addAll(Collections.nCopies(2, Word.CONTEXT));
        }
        Word row = any(rows);
        List<Word> words = new ArrayList<>(List.of(row));
        if ((row == Word.HIBERNATE || row == Word.ECLIPSELINK) && dice.nextBoolean()) {
            words.add(Word.FLUSH);
        }
        words.add(dice.nextBoolean() ? 0 : words.size(), any(messages));
        return new Statement(Word.TWINS, words.stream().map(Statement::of).toList());
    }

    private <T> T any(List<T> choices) {
        return choices.get(dice.nextInt(choices.size()));
    }
}
