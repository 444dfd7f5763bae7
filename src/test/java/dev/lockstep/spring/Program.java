package dev.lockstep.spring;

import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.event.TransactionPhase;

/** A small program that nests transactions, and in them writes rows, pushes and fails. Its seed decides everything. */
record Program(int seed, Start start, List<Statement> body) {
    sealed interface Statement {
    }

    /** The last two persist a {@link Note} beside the row, or let the latest note refer to it. */
    enum Writer { JDBC, JPA, JPA_WITH_FLUSH, JPA_WITH_NOTE, JPA_BY_CASCADE }

    /** A listener keeps the isolation that a method has asked for, so only a new one calls such methods. */
    enum Start {
        REQUEST, LOCKSTEP_LISTENER, JMS_LISTENER, NEW_JMS_LISTENER;

        boolean isJms() {
            return this == JMS_LISTENER || this == NEW_JMS_LISTENER;
        }
    }

    /** The last two send requests. Only the last waits for its reply. */
    enum Sender {
        PUSH, PUSH_ALL, TIMER, JMS_TEMPLATE, JMS_TRANSACTED, JMS_CLIENT, JMS_WITH_REPLY_TO, JMS_SEND_AND_RECEIVE;

        boolean isJms() {
            return name().startsWith("JMS");
        }
    }

    enum Phase { BEFORE_COMMIT, BEFORE_COMPLETION, AFTER_COMMIT, AFTER_COMPLETION }

    enum Action implements Statement { READ, THROW, FAILING_SQL, FAILING_PUSH }

    record Insert(int id, Writer writer) implements Statement {
    }

    /** A message and its twin row. */
    record Twins(int id, Writer writer, Sender sender, boolean isRowFirst) implements Statement {
    }

    record Method(boolean hasOtherManager, Propagation propagation, Isolation isolation, boolean isReadOnly, boolean setsRollbackOnly,
                  List<Statement> body) implements Statement {
    }

    record Caught(List<Statement> body) implements Statement {
    }

    record Event(TransactionPhase phase, List<Statement> body) implements Statement {
    }

    record Callback(Phase phase, List<Statement> body) implements Statement {
    }

    static Program of(int seed, boolean hasJpa) {
        // the first numbers of neighboring seeds are alike
        Draw draw = new Draw(new Random(seed).nextLong() * 31 + seed, hasJpa);
        Start start = draw.start;
        return new Program(seed, start, start == Start.REQUEST ? List.of(draw.method(0)) : draw.block(1, false));
    }

    /** The same program without its messages, under another seed, which names its rows. */
    Program withoutMessages(int otherSeed) {
        return new Program(otherSeed, start, withoutMessages(body));
    }

    private static List<Statement> withoutMessages(List<Statement> body) {
        return body.stream().<Statement>map(statement -> switch (statement) {
            case Twins twins -> new Insert(twins.id(), twins.writer());
            case Action action -> action == Action.FAILING_PUSH ? Action.FAILING_SQL : action;
            case Insert insert -> insert;
            case Method(var hasOtherManager, var propagation, var isolation, var isReadOnly, var setsRollbackOnly, var inner) ->
                new Method(hasOtherManager, propagation, isolation, isReadOnly, setsRollbackOnly, withoutMessages(inner));
            case Caught(var inner) -> new Caught(withoutMessages(inner));
            case Event(var phase, var inner) -> new Event(phase, withoutMessages(inner, phase == TransactionPhase.BEFORE_COMMIT));
            case Callback(var phase, var inner) -> new Callback(phase, withoutMessages(inner, phase == Phase.BEFORE_COMMIT));
        }).toList();
    }

    /** Without Lockstep, a {@code TransactionException} before the commit would leak the connection. */
    private static List<Statement> withoutMessages(List<Statement> body, boolean isBeforeCommit) {
        return isBeforeCommit ? List.of(new Caught(withoutMessages(body))) : withoutMessages(body);
    }

    private static final class Draw {
        private static final int MAX_DEPTH = 5;

        private final Random random;
        /** Varies a program without changing its shape, so that a seed that has found a fault keeps its program. */
        private final Random variants;
        private final boolean hasJpa;
        private final Start start;
        private int ids;

        Draw(long seed, boolean hasJpa) {
            this.random = new Random(seed);
            this.variants = new Random(new Random(~seed).nextLong());
            this.hasJpa = hasJpa;
            Start drawn = chance(25) ? oneOf(Start.LOCKSTEP_LISTENER, Start.JMS_LISTENER) : Start.REQUEST;
            this.start = drawn == Start.REQUEST ? drawn : vary(drawn, 25, Start.NEW_JMS_LISTENER);
        }

        @SafeVarargs
        private <T> T vary(T usual, int percent, T... others) {
            return variants.nextInt(100) < percent ? others[variants.nextInt(others.length)] : usual;
        }

        private Sender sender() {
            Sender usual = oneOf(Sender.PUSH, Sender.PUSH_ALL, Sender.TIMER, Sender.JMS_TEMPLATE, Sender.JMS_TRANSACTED, Sender.JMS_CLIENT);
            return usual.isJms() ? vary(usual, 30, Sender.JMS_WITH_REPLY_TO, Sender.JMS_SEND_AND_RECEIVE) : usual;
        }

        List<Statement> block(int depth, boolean prefersMethods) {
            return Stream.generate(() -> prefersMethods && chance(50) ? method(depth) : statement(depth))
                .limit(1 + random.nextInt(3)).toList();
        }

        private Statement statement(int depth) {
            if (depth >= MAX_DEPTH || chance(30 + 8 * depth)) {
                return chance(55) ? new Twins(++ids, writer(), sender(), chance(70))
                    : chance(25) ? new Insert(++ids, writer()) : chance(40) ? Action.THROW : oneOf(Action.values());
            }
            return switch (random.nextInt(7)) {
                case 0, 1 -> method(depth);
                case 2 -> new Caught(block(depth + 1, true));
                case 3 -> new Callback(oneOf(Phase.values()), block(depth + 1, true));
                default -> new Event(oneOf(TransactionPhase.values()), block(depth + 1, true));
            };
        }

        Method method(int depth) {
            Propagation propagation = chance(60) ? Propagation.REQUIRED : oneOf(Propagation.values());
            boolean hasOtherManager = chance(15);
            boolean isReadOnly = chance(8);
            int strict = start == Start.NEW_JMS_LISTENER ? 80 : start == Start.REQUEST ? 20 : 0;
            Isolation isolation = hasOtherManager || isReadOnly || propagation != Propagation.REQUIRED ? Isolation.DEFAULT
                : vary(Isolation.DEFAULT, strict, Isolation.REPEATABLE_READ, Isolation.SERIALIZABLE);
            return new Method(hasOtherManager, hasOtherManager ? Propagation.REQUIRED : propagation, isolation, isReadOnly, chance(6),
                block(depth + 1, false));
        }

        private Writer writer() {
            return hasJpa && chance(60)
                ? oneOf(Writer.JPA, Writer.JPA_WITH_FLUSH, Writer.JPA_WITH_NOTE, Writer.JPA_WITH_NOTE, Writer.JPA_BY_CASCADE) : Writer.JDBC;
        }

        boolean chance(int percent) {
            return random.nextInt(100) < percent;
        }

        @SafeVarargs
        private <T> T oneOf(T... values) {
            return values[random.nextInt(values.length)];
        }
    }

    @Override
    public String toString() {
        return block(start.toString(), body);
    }

    private static String block(String head, List<Statement> body) {
        return head + " {\n" + body.stream().map(Program::print).collect(Collectors.joining("\n")).indent(2) + "}";
    }

    private static String print(Statement statement) {
        if (statement instanceof Twins twins) {
            List<String> calls = List.of(call(twins.writer(), twins.id()), call(twins.sender(), twins.id()));
            return twins.isRowFirst() ? calls.get(0) + " " + calls.get(1) : calls.get(1) + " " + calls.get(0);
        } else if (statement instanceof Insert insert) {
            return call(insert.writer(), insert.id());
        } else if (statement instanceof Method method) {
            return block("@Transactional(" + (method.hasOtherManager() ? "\"other\"" : method.propagation())
                + (method.isolation() == Isolation.DEFAULT ? "" : ", " + method.isolation())
                + (method.isReadOnly() ? ", readOnly)" : ")"), method.body()) + (method.setsRollbackOnly() ? " // ends rollback-only" : "");
        } else if (statement instanceof Caught caught) {
            return block("try", caught.body()) + " catch";
        } else if (statement instanceof Event event) {
            return block("@TransactionalEventListener(" + event.phase() + ")", event.body());
        } else if (statement instanceof Callback callback) {
            return block("synchronization(" + callback.phase() + ")", callback.body());
        }
        return call(statement, "");
    }

    private static String call(Object name, Object argument) {
        return name.toString().toLowerCase(Locale.ROOT) + "(" + argument + ");";
    }
}
