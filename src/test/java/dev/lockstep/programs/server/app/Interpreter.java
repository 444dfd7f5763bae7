package dev.lockstep.programs.server.app;

import dev.lockstep.programs.server.app.Books.Transaction;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.step.Timer;
import dev.lockstep.worker.spi.HandlerContext;
import jakarta.jms.JMSContext;
import jakarta.persistence.EntityManager;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.UserTransaction;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.sql.DataSource;

/**
 * Runs one program, and keeps its {@link Books}. Only a {@link Planned} failure leaves a statement. Any other is noted, and the program
 * goes on, as code does that swallows an exception.
 */
final class Interpreter {
    static final Queue<Connection> LEAKED = new ConcurrentLinkedQueue<>();

    private final Container container;
    private final Entry entry;
    private final Books books;
    private final HandlerContext context;
    private final OpenConnections connections;
    private EntityManager lastProvider;
    private DataSource pool;

    private interface Call {
        void around(Runnable body) throws Exception;
    }

    /** @param context null unless a handler runs the program */
    Interpreter(Container container, Entry entry, Books books, HandlerContext context) {
        this.container = container;
        this.entry = entry;
        this.books = books;
        this.context = context;
        this.connections = new OpenConnections(container);
        this.pool = container.database;
    }

    void run(List<Statement> program) {
        Transaction transaction = entry.hasTransaction() ? books.begin() : books.none();
        if (entry == Entry.BRIEF_HANDLER) {
            transaction.doom();
        }
        call(Word.TRY, program, transaction, null, Runnable::run);
    }

    private void run(List<Statement> statements, Transaction transaction, Connection held) {
        for (Statement statement : statements) {
            try {
                run(statement.word(), statement.body(), transaction, held);
            } catch (Planned planned) {
                throw planned;
            } catch (Exception e) {
                books.failed(transaction, statement.word(), e);
            }
        }
    }

    private void run(Word word, List<Statement> body, Transaction current, Connection held) throws Exception {
        switch (word) {
            case USER_TRANSACTION -> call(word, body, books.begin(), held, code -> inUserTransaction(0, code));
            case BRIEF_TRANSACTION -> {
                Transaction brief = books.begin();
                brief.doom();
                call(word, body, brief, held, code -> inUserTransaction(1, code));
            }
            case EJB_REQUIRED -> call(word, body, required(current), held, container.containerManaged::required);
            case EJB_REQUIRES_NEW -> call(word, body, books.begin(), held, container.containerManaged::requiresNew);
            case EJB_NOT_SUPPORTED -> call(word, body, books.none(), held, container.containerManaged::notSupported);
            case EJB_BEAN_MANAGED -> call(word, body, books.none(), held, container.beanManaged::run);
            case REQUIRED -> call(word, body, required(current), held, container.intercepted::required);
            case REQUIRES_NEW -> call(word, body, books.begin(), held, container.intercepted::requiresNew);
            case NOT_SUPPORTED -> call(word, body, books.none(), held, container.intercepted::notSupported);
            case IN_PROGRESS -> container.events.fire(new Boundaries.InProgress(() -> run(body, current, held)));
            case BEFORE_COMPLETION -> fire(Boundaries.BeforeCompletion::new, body, current);
            case AFTER_SUCCESS -> fire(Boundaries.AfterSuccess::new, body, books.none());
            case AFTER_FAILURE -> fire(Boundaries.AfterFailure::new, body, books.none());
            case SYNCHRONIZATION -> register(() -> runQuietly(body, current, null), () -> { });
            case AFTER_COMPLETION -> register(() -> { }, () -> runQuietly(body, books.none(), null));
            case HIBERNATE_LISTENER -> container.hibernate.persist(Row.withListener(() -> runQuietly(body, current, null)));
            case ECLIPSELINK_LISTENER -> container.eclipseLink.persist(Row.withListener(() -> runQuietly(body, current, null)));
            case CONNECTION -> {
                try (Connection connection = pool.getConnection()) {
                    run(body, current, connection);
                }
            }
            case READ_ONLY_CONNECTION -> connections.besideReader(() -> run(body, current, held));
            case CURSOR -> connections.besideCursor(() -> run(body, current, held));
            case OWN_TRANSACTION -> connections.inOwnTransaction(own -> writeAndRun(own, body, current, held));
            case BEGIN_IN_SQL -> connections.inTransactionOfSql(own -> writeAndRun(own, body, current, held));
            case ADVISORY_LOCK -> connections.keeping("select pg_advisory_xact_lock(pg_backend_pid())",
                "exists (select from pg_locks where locktype = 'advisory' and pid = pg_backend_pid())", () -> run(body, current, held));
            case SNAPSHOT -> connections.keeping("set transaction isolation level repeatable read",
                "current_setting('transaction_isolation') = 'repeatable read'", () -> run(body, current, held));
            case LOCAL_ROLE -> connections.keeping("set local role pg_monitor", "current_user = 'pg_monitor'",
                () -> run(body, current, held));
            case LAST_FETCH -> connections.inOwnTransaction(reader -> run(body, current, held));
            case MANUAL_CONNECTION -> connections.withoutAutocommit(manual -> run(body, current, manual));
            case CLOSED_BY_EJB -> connections.afterClosingElsewhere(() -> run(body, current, held));
            case CLOSED_DURING_BEGIN -> connections.closingDuringBegin(() -> run(body, current, held));
            case AFTER_HAND_OVER -> call(word, body, books.begin(), held, code -> besideHandOver(HandOver::start, code));
            case DURING_HAND_OVER -> call(word, body, books.begin(), held, code -> besideHandOver(HandOver::startAtEnlistment, code));
            case BESIDE_TASK -> call(word, body, books.begin(), held, code -> besideTask(false, code));
            case DURING_TAKE_OVER -> call(word, body, books.begin(), held, code -> {
                OpenConnections.inPlainThread(container.database.getConnection()::close);
                besideTask(true, code);
            });
            case SUSPENDED -> call(word, body, books.none(), held, this::suspending);
            case IN_THREAD -> OpenConnections.inPlainThread(() -> runQuietly(body, books.none(), held));
            case WITH_XA -> {
                pool = container.xaPool();
                run(body, current, held);
            }
            case CLOSE -> held.close();
            case OTHERS_ROLL_BACK -> OpenConnections.inPlainThread(() -> connections.rollBack(12));
            case RENEW_POOL -> connections.abort(24);
            case TRY -> runQuietly(body, current, held);
            case TWINS -> {
                String id = books.write(current);
                for (Statement twin : body) {
                    write(twin.word(), id, current, held);
                }
            }
            case LEAK -> LEAKED.add(container.database.getConnection());
            default -> fail(word, current);
        }
    }

    private Transaction required(Transaction current) {
        return current.isDeclared ? current : books.begin();
    }

    /** A failure that leaves the body dooms its transaction, whether the call has begun or joined it. */
    private void call(Word word, List<Statement> body, Transaction transaction, Connection held, Call call) {
        AtomicBoolean hasThrown = new AtomicBoolean();
        try {
            call.around(() -> {
                try {
                    run(body, transaction, held);
                } catch (Planned planned) {
                    transaction.doom();
                    hasThrown.set(true);
                    throw planned;
                }
            });
        } catch (Exception e) {
            if (hasThrown.get()) {
                throw new Planned();
            }
            books.failed(transaction, word, e);
        }
    }

    private void inUserTransaction(int timeoutSeconds, Runnable body) throws Exception {
        UserTransaction transaction = container.userTransaction();
        transaction.setTransactionTimeout(timeoutSeconds);
        transaction.begin();
        transaction.setTransactionTimeout(0);
        try {
            body.run();
        } catch (RuntimeException e) {
            transaction.rollback();
            throw e;
        }
        transaction.commit();
    }

    private void suspending(Runnable body) throws Exception {
        TransactionManager manager = container.transactionManager();
        jakarta.transaction.Transaction suspended = manager.suspend();
        try {
            body.run();
        } finally {
            manager.resume(suspended);
        }
    }

    private void besideHandOver(Consumer<HandOver> start, Runnable body) throws Exception {
        HandOver other = new HandOver(pool, taken -> writeAndRun(taken, List.of(), books.none(), null));
        start.accept(other);
        inUserTransaction(0, () -> {
            other.finish();
            body.run();
        });
    }

    private void besideTask(boolean beginsDuringTake, Runnable body) throws Exception {
        CompletableFuture<Void> isOpen = new CompletableFuture<>();
        CompletableFuture<Void> hasBegun = new CompletableFuture<>();
        Runnable awaitBegin = () -> {
            isOpen.complete(null);
            hasBegun.join();
        };
        Future<?> task = container.executor.submit(() -> {
            if (beginsDuringTake) {
                HandOver.whenPayaraLogs(".registerComponentResource", awaitBegin);
            }
            try (Connection own = container.database.getConnection()) {
                awaitBegin.run();
                writeAndRun(own, List.of(), books.none(), null);
                return null;
            }
        });
        OpenConnections.await(isOpen::isDone);
        inUserTransaction(0, () -> {
            hasBegun.complete(null);
            OpenConnections.await(() -> task.isDone() && task.get() == null);
            body.run();
        });
    }

    /** CDI only logs the failure of a transactional observer. */
    private void fire(Function<Runnable, Object> event, List<Statement> body, Transaction transaction) {
        container.events.fire(event.apply(() -> runQuietly(body, transaction, null)));
    }

    private void register(Runnable before, Runnable after) {
        container.registry.registerInterposedSynchronization(new Synchronization() {
            @Override
            public void beforeCompletion() {
                before.run();
            }

            @Override
            public void afterCompletion(int status) {
                after.run();
            }
        });
    }

    private void runQuietly(List<Statement> body, Transaction transaction, Connection held) {
        try {
            run(body, transaction, held);
        } catch (Planned planned) {
            // the program goes on
        }
    }

    private void writeAndRun(Connection own, List<Statement> body, Transaction current, Connection held) throws Exception {
        String id = books.write(current);
        write(Word.HELD, id, current, own);
        write(Word.APPLY, id, current, own);
        runQuietly(body, current, held);
    }

    private void write(Word word, String id, Transaction transaction, Connection held) throws Exception {
        // in one partition, an inner transaction would wait for the outer one
        Push push = Push.to(Entry.OUTPUT, id).partition(entry + "-" + transaction.number);
        switch (word) {
            case JDBC -> {
                try (Connection connection = pool.getConnection()) {
                    insert(connection, id);
                }
            }
            case HELD -> insert(held, id);
            case HIBERNATE, ECLIPSELINK -> {
                lastProvider = word == Word.HIBERNATE ? container.hibernate : container.eclipseLink;
                lastProvider.persist(new Row(id));
            }
            case FLUSH -> lastProvider.flush();
            case APPLY -> container.lockstep.apply(new Step().push(push));
            case APPLY_AT_COMMIT -> container.lockstep.applyAtCommit(new Step().push(push));
            case TIMER -> container.lockstep.apply(new Step().timer(Timer.schedule(Entry.OUTPUT, id, Duration.ofDays(1), id, id)));
            case JMS -> {
                try (JMSContext messaging = container.messaging().createContext()) {
                    messaging.createProducer().send(messaging.createQueue(Entry.OUTPUT), id);
                }
            }
            case CONTEXT -> context.push(push);
            default -> throw new AssertionError(word + " is no row and no message");
        }
    }

    private static void insert(Connection connection, String id) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement("insert into public.server_twin values (?)")) {
            statement.setString(1, id);
            statement.execute();
        }
    }

    private void fail(Word word, Transaction transaction) throws SQLException {
        switch (word) {
            case THROW -> throw new Planned();
            case ROLLBACK_ONLY -> {
                transaction.doom();
                container.registry.setRollbackOnly();
            }
            case BAD_SQL -> {
                transaction.doom();
                try (Connection connection = container.database.getConnection();
                     PreparedStatement statement = connection.prepareStatement("select 1 / 0")) {
                    statement.execute();
                }
            }
            case HANG -> {
                while (container.registry.getTransactionStatus() == Status.STATUS_ACTIVE
                        || container.registry.getTransactionStatus() == Status.STATUS_ROLLING_BACK) {
                    Thread.interrupted();
                    LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
                }
                throw new Planned();
            }
            default -> throw new AssertionError(word + " belongs into twins");
        }
    }
}
