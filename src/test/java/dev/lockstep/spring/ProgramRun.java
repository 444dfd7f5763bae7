package dev.lockstep.spring;

import dev.lockstep.internal.Causes;
import dev.lockstep.spring.Program.Action;
import dev.lockstep.spring.Program.Phase;
import dev.lockstep.spring.Program.Statement;
import dev.lockstep.spring.Program.Writer;
import dev.lockstep.spring.ProgramBooks.Declared;
import dev.lockstep.spring.ProgramBooks.Entry;
import dev.lockstep.step.Timer;
import jakarta.persistence.EntityManager;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.dao.InvalidDataAccessApiUsageException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Runs a {@link Program} in an application, and keeps its books. It learns where a statement runs from Spring, not from Lockstep. */
final class ProgramRun {
    /** The {@code entities} are null without JPA. With autocommit, a push in an {@code afterCommit} callback is refused. */
    record Beans(LockstepTemplate lockstep, JdbcTemplate jdbc, EntityManager entities, PlatformTransactionManager manager,
                 PlatformTransactionManager otherManager, ApplicationEventPublisher events, String queue,
                 boolean hasAutocommitInCallbacks, JmsSenders jms, Annotated annotated) {
    }

    /** Lockstep sees the start and the isolation of an annotated method, but not those of a template. */
    static class Annotated {
        @Transactional
        public void plain(Runnable body) {
            body.run();
        }

        @Transactional(isolation = Isolation.REPEATABLE_READ)
        public void repeatableRead(Runnable body) {
            body.run();
        }

        @Transactional(isolation = Isolation.SERIALIZABLE)
        public void serializable(Runnable body) {
            body.run();
        }
    }

    /** The application's listener for the phase runs the action. */
    record Published(TransactionPhase phase, Runnable action) {
    }

    /**
     * @param declared null outside a declared transaction
     * @param isPlain whether a push must be accepted here
     * @param followsRealCommit whether this is a callback of a transaction that Spring has committed on Lockstep's data source
     */
    private record Place(Declared declared, boolean isInCallback, boolean isPlain, boolean followsRealCommit) {
        static final Place NOWHERE = new Place(null, false, false);

        Place(Declared declared, boolean isInCallback, boolean isPlain) {
            this(declared, isInCallback, isPlain, false);
        }
    }

    /** Where the callbacks and listeners run that a statement registers. */
    private record Phases(Place before, Place afterCommit, Place afterCompletion) {
        static final Phases NONE = new Phases(Place.NOWHERE, Place.NOWHERE, Place.NOWHERE);

        static Phases of(Place own) {
            boolean isReal = own.declared() != null && own.declared().isReal;
            return new Phases(own, new Place(null, true, own.isPlain(), isReal), new Place(null, false, own.isPlain()));
        }
    }

    /** The program that this thread has begun last. A listener's callbacks run after its method has returned. */
    static final ThreadLocal<ProgramRun> LATEST = new ThreadLocal<>();

    private static final Set<Propagation> SUSPENDING = Set.of(Propagation.REQUIRES_NEW, Propagation.NOT_SUPPORTED);

    final Program program;
    final ProgramBooks books = new ProgramBooks();
    /** The transaction of the listener, if one runs the program. */
    final Declared ofListener = new Declared(null, true, false);
    /** The classes of the exceptions that the program has caught. */
    final List<String> caught = new ArrayList<>();
    private final Beans beans;
    private final Map<Entry, Place> places = new HashMap<>();
    /** After a failed statement or an entity that nobody writes, a finished transaction's connection may be refused. */
    private boolean isSpoilt;
    /** Whether the program has saved an entity outside a real transaction. A send behind it may be refused, although it goes alone. */
    private boolean hasLateEntity;
    /** Whether a method has asked for more isolation than the listener's transaction had. */
    private boolean wasTooWeak;
    /** Whether the statement is in an {@code afterCommit} callback, and in no method that the callback has called. */
    private boolean isDirect;
    /** Null before the first. */
    private Note latestNote;

    ProgramRun(Program program, Beans beans) {
        this.program = program;
        this.beans = beans;
    }

    void runAsRequest() {
        LATEST.set(this);
        runCaught(program.body(), Place.NOWHERE, Phases.NONE);
    }

    void runAsListener() {
        LATEST.set(this);
        Place place = new Place(ofListener, false, true);
        run(program.body(), place, Phases.of(place));
    }

    /** Returns the reply. */
    String runAsJmsListener() {
        runAsListener();
        Entry reply = books.enter(program.seed() + "-reply", ofListener, false);
        reply.isPushed = true;
        ofListener.hasPushed = true;
        return reply.name;
    }

    /** What an error handler sends for this program. */
    String report() {
        return program.seed() + "-report";
    }

    /** @param reports whether the error handler of JMS listeners sends a report */
    void noteEnd(boolean isDead, boolean reports) {
        ofListener.hasFailed = isDead;
        books.enter(report(), null, false).isSentAlone = isDead && reports && program.start().isJms();
        if (wasTooWeak && !isDead) {
            books.noteFault("the listener has committed after a method was refused its isolation");
        }
    }

    private void runCaught(List<Statement> body, Place place, Phases phases) {
        try {
            run(body, place, phases);
        } catch (RuntimeException failure) {
            caught.add(failure.getClass().getSimpleName());
            books.noteFailure(place.declared());
        }
    }

    private void run(List<Statement> body, Place place, Phases phases) {
        try {
            body.forEach(statement -> run(statement, place, phases));
        } catch (RuntimeException failure) {
            books.noteFailure(place.declared());
            throw failure;
        }
    }

    private void run(Statement statement, Place place, Phases phases) {
        if (statement instanceof Program.Twins twins) {
            Entry entry = enter(twins.id(), place);
            entry.wasRowFirst = twins.isRowFirst();
            if (twins.isRowFirst()) {
                insert(entry, twins.writer());
            }
            push(entry, twins.sender(), place);
            if (!twins.isRowFirst()) {
                insert(entry, twins.writer());
            }
        } else if (statement instanceof Program.Insert insert) {
            insert(enter(insert.id(), place), insert.writer());
        } else if (statement instanceof Program.Method method) {
            runDirectly(false, new Call(method, place, phases)::run);
        } else if (statement instanceof Program.Caught attempt) {
            runCaught(attempt.body(), place, phases);
        } else if (statement instanceof Program.Event event) {
            Phase phase = event.phase() == TransactionPhase.BEFORE_COMMIT ? Phase.BEFORE_COMMIT : Phase.AFTER_COMPLETION;
            beans.events().publishEvent(new Published(event.phase(), () -> runIn(phase, event.body(), phases)));
        } else if (statement instanceof Program.Callback callback) {
            register(callback, phases);
        } else {
            act((Action) statement);
        }
    }

    private Entry enter(int id, Place place) {
        Entry entry = books.enter(program.seed() + "-" + id, place.declared(), place.isInCallback());
        entry.isDirect = isDirect && place.isInCallback();
        entry.followsRealCommit = place.followsRealCommit();
        places.put(entry, place);
        return entry;
    }

    private void act(Action action) {
        isSpoilt |= action == Action.FAILING_SQL || action == Action.FAILING_PUSH;
        switch (action) {
            case READ -> beans.jdbc().execute("select 1");
            case FAILING_SQL -> {
                books.noteFailingSql();
                beans.jdbc().execute("select 1 / 0");
            }
            case FAILING_PUSH -> beans.lockstep().push("no-such-queue", 1);
            default -> throw new IllegalStateException("the program fails");
        }
    }

    private void insert(Entry entry, Writer writer) {
        Declared root = entry.declared == null ? null : entry.declared.root();
        if (writer == Writer.JDBC) {
            entry.isAutocommitted = beans.jdbc().execute((Connection connection) -> {
                try (PreparedStatement insert = connection.prepareStatement("insert into spring_row (name) values (?)")) {
                    insert.setString(1, entry.name);
                    insert.execute();
                }
                return connection.getAutoCommit() && (root == null || root.isSplit || !root.hasPushed && isInOtherTransaction());
            });
            entry.isHeld = beans.hasAutocommitInCallbacks() && (root == null || !root.isReal && root.isBeforePush());
            entry.isJdbc = true;
            entry.hasRow = true;
            return;
        }
        hasLateEntity |= root == null || !root.isReal;
        isSpoilt |= hasLateEntity;
        Row row = new Row();
        row.name = entry.name;
        if (writer == Writer.JPA_BY_CASCADE && latestNote != null && latestNote.row == null && beans.entities().contains(latestNote)) {
            latestNote.row = row;
        } else {
            beans.entities().persist(row);
        }
        entry.hasRow = true;
        if (writer == Writer.JPA_WITH_FLUSH) {
            beans.entities().flush();
        } else if (writer == Writer.JPA_WITH_NOTE) {
            latestNote = new Note();
            beans.entities().persist(latestNote);
        }
    }

    private void push(Entry entry, Program.Sender sender, Place place) {
        if (sender == Program.Sender.JMS_SEND_AND_RECEIVE || (sender.isJms() && !bindsJms(place))) {
            sendAlone(entry, sender);
            return;
        }
        try {
            switch (sender) {
                case PUSH -> beans.lockstep().push(beans.queue(), entry.name);
                case PUSH_ALL -> beans.lockstep().pushAll(beans.queue(), List.of(entry.name));
                case TIMER -> beans.lockstep().timer(Timer.schedule(beans.queue(), entry.name, Duration.ofDays(1), entry.name, 1));
                default -> beans.jms().send(sender, entry.name);
            }
        } catch (RuntimeException refusal) {
            checkRefusal(refusal, place);
            throw refusal;
        }
        entry.isPushed = true;
        if (entry.declared != null) {
            entry.declared.root().hasPushed = true;
        }
    }

    private static boolean bindsJms(Place place) {
        Declared root = place.declared() == null ? null : place.declared().root();
        return root != null && root.bindsJms && (root.isReal || !TransactionSynchronizationManager.isCurrentTransactionReadOnly());
    }

    /** Uses no transacted session, such as a listener's, because Spring decides when that commits. */
    private void sendAlone(Entry entry, Program.Sender sender) {
        try {
            if (sender == Program.Sender.JMS_SEND_AND_RECEIVE) {
                if (!beans.jms().ask(entry.name)) {
                    books.noteFault(entry.name + " has got no reply");
                }
            } else if (program.start().isJms() || sender == Program.Sender.JMS_TRANSACTED) {
                beans.jms().sendInOwnSession(entry.name);
            } else {
                beans.jms().send(sender, entry.name);
            }
        } catch (RuntimeException refusal) {
            boolean isForEntity = hasLateEntity && Causes.of(refusal).anyMatch(InvalidDataAccessApiUsageException.class::isInstance);
            if (!isForEntity && !isInOtherTransaction()) {
                books.noteWrongRefusal(refusal);
            }
            throw refusal;
        }
        entry.isSentAlone = true;
    }

    private boolean isInOtherTransaction() {
        return TransactionSynchronizationManager.hasResource(((JdbcTransactionManager) beans.otherManager()).getDataSource());
    }

    private void checkRefusal(RuntimeException refusal, Place place) {
        Declared root = place.declared() == null ? null : place.declared().root();
        if (place.isPlain() && !(place.isInCallback() && beans.hasAutocommitInCallbacks())
                && (root == null ? !isSpoilt : !root.isDisturbed && (root.isReal || !isSpoilt))) {
            books.noteWrongRefusal(refusal);
        }
    }

    private void register(Program.Callback callback, Phases phases) {
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void beforeCommit(boolean readOnly) {
                reach(Phase.BEFORE_COMMIT);
            }

            @Override
            public void beforeCompletion() {
                reach(Phase.BEFORE_COMPLETION);
            }

            @Override
            public void afterCommit() {
                reach(Phase.AFTER_COMMIT);
            }

            @Override
            public void afterCompletion(int status) {
                reach(Phase.AFTER_COMPLETION);
            }

            private void reach(Phase phase) {
                if (phase == callback.phase()) {
                    runIn(phase, callback.body(), phases);
                }
            }
        });
    }

    /** Only a failure before the commit is passed on, so an exception of a commit always means that nothing is stored. */
    private void runIn(Phase phase, List<Statement> body, Phases phases) {
        switch (phase) {
            case BEFORE_COMMIT -> run(body, phases.before(), phases);
            case BEFORE_COMPLETION -> runCaught(body, phases.before(), phases);
            case AFTER_COMMIT -> runDirectly(!phases.before().followsRealCommit(), () -> runCaught(body, phases.afterCommit(), phases));
            default -> runCaught(body, phases.afterCompletion(), phases);
        }
    }

    private void runDirectly(boolean isInOwnCallback, Runnable statements) {
        boolean wasDirect = isDirect;
        isDirect = isInOwnCallback;
        try {
            statements.run();
        } finally {
            isDirect = wasDirect;
        }
    }

    /** One call of a {@code @Transactional} method. */
    private final class Call {
        private final Program.Method method;
        private final Place outer;
        private final Phases outerPhases;
        private final int firstEntry = books.size();
        private Place place;
        private boolean hasBegun;
        private boolean hasReturned;

        Call(Program.Method method, Place outer, Phases outerPhases) {
            this.method = method;
            this.outer = outer;
            this.outerPhases = outerPhases;
            this.place = outer;
        }

        void run() {
            if (method.hasOtherManager() || SUSPENDING.contains(method.propagation())) {
                books.noteSuspension();
            }
            Runnable body = () -> runBody((DefaultTransactionStatus) TransactionAspectSupport.currentTransactionStatus());
            try {
                switch (method.isolation()) {
                    case REPEATABLE_READ -> beans.annotated().repeatableRead(body);
                    case SERIALIZABLE -> beans.annotated().serializable(body);
                    default -> runWithDefaultIsolation(body);
                }
            } catch (RuntimeException failure) {
                if (!hasBegun && String.valueOf(failure.getMessage()).contains("@Transactional(isolation")) {
                    wasTooWeak = true;
                }
                if (hasReturned && declares()) {
                    checkRefusal(failure, place);
                }
                fail();
                throw failure;
            }
        }

        /** Programs with an odd seed annotate their plain methods. */
        private boolean isAnnotated() {
            return method.isolation() != Isolation.DEFAULT || program.seed() % 2 == 1 && method.propagation() == Propagation.REQUIRED
                && !method.hasOtherManager() && !method.isReadOnly();
        }

        private void runWithDefaultIsolation(Runnable body) {
            if (isAnnotated()) {
                beans.annotated().plain(body);
                return;
            }
            TransactionTemplate template = new TransactionTemplate(method.hasOtherManager() ? beans.otherManager() : beans.manager());
            template.setPropagationBehavior(method.propagation().value());
            template.setReadOnly(method.isReadOnly());
            template.executeWithoutResult(status -> runBody((DefaultTransactionStatus) status));
        }

        private void checkIsolation(DefaultTransactionStatus status) {
            boolean isOwed = status.isNewTransaction() || (place.declared() != null && place.declared().root() == ofListener);
            if (method.isolation() != Isolation.DEFAULT && isOwed
                    && beans.jdbc().execute(Connection::getTransactionIsolation) < method.isolation().value()) {
                books.noteFault("a method has run below " + method.isolation());
            }
        }

        private void runBody(DefaultTransactionStatus status) {
            hasBegun = true;
            place = placeIn(status);
            checkIsolation(status);
            ProgramRun.this.run(method.body(), place, status.isNewSynchronization() ? ownPhases(status) : outerPhases);
            if (method.setsRollbackOnly()) {
                status.setRollbackOnly();
                fail();
            } else if (method.hasOtherManager() && declares() && status.isGlobalRollbackOnly()) {
                // Spring rolls this method back, and throws only at the end of the transaction that it has joined
                fail();
            }
            hasReturned = true;
        }

        private Place placeIn(DefaultTransactionStatus status) {
            Declared around = outer.declared();
            if (!status.hasTransaction()) {
                return status.isNewSynchronization() ? Place.NOWHERE : outer;
            }
            if (status.isNewTransaction() && !method.hasOtherManager()) {
                return declare(true, !method.isReadOnly(), !method.isReadOnly());
            }
            if (around == null) {
                return outer.isInCallback() ? outer : declare(false, outer.isPlain(), outer.isPlain() || status.isNewTransaction());
            }
            Declared root = around.root();
            root.isSplit |= status.isNewTransaction() && !root.isReal && !root.hasPushed && !root.isAnnotated;
            return status.hasSavepoint() ? new Place(new Declared(around, false, false), false, outer.isPlain()) : outer;
        }

        private Place declare(boolean isReal, boolean isPlain, boolean bindsJms) {
            Declared declared = new Declared(null, isReal, method.hasOtherManager());
            declared.bindsJms = bindsJms;
            declared.isAnnotated = isAnnotated();
            return new Place(declared, false, isPlain);
        }

        private Phases ownPhases(DefaultTransactionStatus status) {
            if (declares() || !status.hasTransaction()) {
                return Phases.of(place);
            }
            // the transaction around this one goes on
            return new Phases(place, place, new Place(place.declared(), place.isInCallback(), false, place.followsRealCommit()));
        }

        private boolean declares() {
            return place.declared() != null && place.declared() != outer.declared();
        }

        private void fail() {
            books.noteFailure(place.declared());
            books.noteFailedMethod(firstEntry, entry -> isAnnotated() && places.get(entry) == place);
            if (declares()) {
                place.declared().hasFailed = true;
            }
        }
    }
}
