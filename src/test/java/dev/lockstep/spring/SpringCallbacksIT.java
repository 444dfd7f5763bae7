package dev.lockstep.spring;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.lockstep.testing.SqlSession;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.testing.TestQueue;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.function.Executable;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** A push in an {@code afterCommit} callback commits at once, or with the method around it. If one is lost, the log says so. */
class SpringCallbacksIT extends OnSharedServer {
    @AutoConfigurationPackage(basePackageClasses = Row.class)
    static class Entities {
    }

    static class Service {
        @Transactional
        public void call(Executable body) throws Throwable {
            body.execute();
        }
    }

    private ConfigurableApplicationContext context;
    private LockstepTemplate lockstep;
    private JdbcTemplate jdbc;
    private TransactionTemplate transactions;
    private TestQueue queue;

    @SpringTest
    void withJdbc() {
        run(new Application(), this::checkFailures);
    }

    @SpringTest
    void withAManagerThatIsNoBean() {
        run(new Application(), () -> {
            transactions = new TransactionTemplate(new JdbcTransactionManager(context.getBean(DataSource.class)));
            checkSharedCommit(Runnable::run);
        });
    }

    @SpringTest
    void withJpaWithoutAutocommit() {
        run(new Application().withJpa().with("spring.datasource.hikari.auto-commit", false), this::checkFailures);
    }

    @SpringTest
    void aMethodRollsBackByItselfWithJdbc() {
        run(new Application(), this::checkMethods);
    }

    @SpringTest
    void aMethodRollsBackByItselfWithJpaWithoutAutocommit() {
        run(new Application().withJpa().with("spring.datasource.hikari.auto-commit", false), this::checkMethods);
    }

    @SpringTest
    void withoutAPushAFailedMethodIsLeftToSpring() {
        run(new Application(), () -> {
            Runnable method = failing(() -> jdbc.update("insert into spring_row (name) values ('a')"));
            transactions.executeWithoutResult(status -> afterCommit(method));
            assertEquals(List.of("a"), Row.names());
        });
    }

    @SpringTest
    void aFailureInAnotherManagersTransactionIsReported() {
        run(new Application(), () -> {
            JdbcTransactionManager reports = new JdbcTransactionManager(TestDatabase.ofTestServer().dataSource());
            context.getBeanFactory().initializeBean(reports, "reports");
            assertStored(List.of("first"), 1, () -> book("first"), () -> new TransactionTemplate(reports).executeWithoutResult(other -> {
                write("second");
                transactions.executeWithoutResult(TransactionStatus::setRollbackOnly);
                other.setRollbackOnly();
            }));
        });
    }

    /** With autosave, a rejected statement leaves the transaction usable. */
    @SpringTest
    void noPartOfARejectedListIsStored() {
        run(new Application().with("spring.datasource.hikari.data-source-properties.autosave", "always"),
            () -> Stream.<Runnable>of(this::pushRejectedList, () -> inTemplate(this::pushRejectedList))
                .forEach(list -> assertStored(List.of("first", "last"), 0, () -> write("first"), list, () -> write("last"))));
    }

    private void run(Application application, Runnable check) {
        Row.createTable();
        try (ConfigurableApplicationContext started = application.start(Entities.class, Service.class)) {
            context = started;
            lockstep = context.getBean(LockstepTemplate.class);
            jdbc = context.getBean(JdbcTemplate.class);
            transactions = context.getBean(TransactionTemplate.class);
            check.run();
        }
    }

    private void checkFailures() {
        Runnable first = () -> book("first");
        Runnable last = () -> book("last");
        Runnable refused = () -> assertThrows(DataAccessException.class, () -> lockstep.push(queue.name(), "refused"));
        assertAll(
            () -> assertStored(List.of("first", "last"), 0, () -> write("first"), () -> write("last")),
            () -> assertStored(List.of("a", "b", "c"), 0, () -> write("a", "b", "c")),
            () -> assertStored(List.of("first"), 0, first, () -> assertEquals(List.of("first"), Row.names())),
            () -> assertStored(List.of("first"), 0, first, this::catchDuplicateKey),
            () -> assertStored(List.of("first"), 0, method(() -> write("first")), this::catchDuplicateKey),
            () -> assertStored(List.of("first", "last"), 0, first, this::catchRejectedPush, last),
            () -> assertStored(List.of("first", "last"), 0, first, this::pushRejectedList, last),
            () -> assertStored(List.of("first"), 0, first, this::catchDuplicateKey, refused, refused),
            () -> assertStored(List.of("first", "last"), 0, () -> inTemplate(first), last, this::catchDuplicateKey),
            () -> assertStored(List.of(), 1, () -> inTemplate(method(first)), this::catchDuplicateKey),
            () -> assertStored(List.of(), 1, () -> inTemplate(first), () -> assertThrows(DuplicateKeyException.class, first::run)),
            () -> checkSharedCommit(this::inTemplate));
    }

    /** The starter does not learn how a template ends, nor when the callbacks of a manager that is no bean begin. */
    private void checkSharedCommit(Consumer<Runnable> around) {
        Runnable first = () -> around.accept(() -> write("first"));
        Runnable rejectedPush = () -> around.accept(this::catchRejectedPush);
        assertAll(
            () -> assertStored(List.of("first", "last"), 0, first, () -> around.accept(() -> write("last"))),
            () -> assertStored(List.of("a", "b", "c"), 0, () -> around.accept(() -> write("a", "b", "c"))),
            () -> assertStored(List.of(), 1, first, rejectedPush),
            () -> assertStored(List.of(), 1, first, () -> around.accept(this::pushRejectedList)),
            () -> assertStored(List.of(), 1, first, this::catchDuplicateKey),
            () -> assertStored(List.of(), 0, rejectedPush),
            () -> assertStored(List.of(), 0, this::catchDuplicateKey));
    }

    private void checkMethods() {
        Runnable first = () -> write("first");
        Runnable last = () -> write("last");
        Runnable undone = failing(() -> write("undone"));
        Runnable checkedException = () -> assertThrows(IOException.class, () -> context.getBean(Service.class).call(() -> {
            write("first");
            throw new IOException("Spring commits after this");
        }));
        assertAll(
            () -> assertStored(List.of("first", "last"), 0, method(first), method(last)),
            () -> assertStored(List.of(), 0, undone),
            () -> assertStored(List.of("first", "last"), 0, first, undone, last),
            () -> assertStored(List.of("first", "last"), 0, first, failing(() -> jdbc.execute("select 1 / 0")), last),
            () -> assertStored(List.of("first", "last"), 0, first, failing(() -> lockstep.push("no-such-queue", 1)), last),
            () -> assertStored(List.of("first"), 0, first, failing(() -> {
                write("outer");
                method(() -> write("inner")).run();
                undone.run();
            })),
            () -> assertStored(List.of("first"), 0, first, method(() -> {
                write("marked");
                TransactionAspectSupport.currentTransactionStatus().setRollbackOnly();
            })),
            () -> assertStored(List.of("first"), 0, checkedException),
            () -> assertStored(List.of("first", "last"), 0, first, method(() -> {
                jdbc.execute("commit");
                last.run();
            })),
            () -> assertStored(List.of("first", "last"), 0, first, failing(() -> {
                jdbc.execute("commit");
                write("undone");
            }), last));
    }

    private Runnable method(Runnable body) {
        return () -> assertDoesNotThrow(() -> context.getBean(Service.class).call(body::run));
    }

    private Runnable failing(Runnable body) {
        return () -> assertThrows(RuntimeException.class, () -> context.getBean(Service.class).call(() -> {
            body.run();
            throw new IllegalStateException("the method fails");
        }));
    }

    private void write(String... names) {
        lockstep.pushAll(queue.name(), List.of(names));
        List.of(names).forEach(name -> jdbc.update("insert into spring_row (name) values (?)", name));
    }

    /** Unlike {@link #write}, this pushes last. */
    private void book(String name) {
        jdbc.update("insert into spring_row (name) values (?)", name);
        lockstep.push(queue.name(), name);
    }

    private void inTemplate(Runnable body) {
        transactions.executeWithoutResult(status -> body.run());
    }

    private void catchDuplicateKey() {
        assertThrows(DuplicateKeyException.class,
            () -> jdbc.execute("insert into spring_row (name) values ('twin'), ('twin'); set constraints all immediate"));
    }

    private void catchRejectedPush() {
        assertThrows(DataAccessException.class, () -> lockstep.push("no-such-queue", 1));
    }

    private void pushRejectedList() {
        List<String> payloads = IntStream.rangeClosed(0, 2000).mapToObj(n -> n < 2000 ? "small" : "x".repeat(2 << 20)).toList();
        assertThrows(DataAccessException.class, () -> lockstep.pushAll(queue.name(), payloads));
    }

    private void assertStored(List<String> names, int reports, Runnable... callbacks) {
        Row.createTable();
        queue = new TestQueue();
        try (Output log = new Output()) {
            transactions.executeWithoutResult(status -> List.of(callbacks).forEach(SpringCallbacksIT::afterCommit));
            SqlSession.awaitMoved(TestDatabase.ofTestServer(), queue.name());
            assertEquals(names.size(), queue.total());
            assertEquals(List.of(names, names), List.of(Row.names(), queue.drain("g")));
            assertEquals(reports, log.linesWith(ProgramBooks.LOSS_REPORT).stream().filter(line -> line.contains("ERROR")).count());
        }
    }

    private static void afterCommit(Runnable action) {
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCommit() {
                action.run();
            }
        });
    }
}
