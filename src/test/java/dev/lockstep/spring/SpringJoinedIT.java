package dev.lockstep.spring;

import static dev.lockstep.spring.Application.assertSays;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.spring.SpringAfterCompletionIT.Events;
import dev.lockstep.spring.SpringAfterCompletionIT.Later;
import dev.lockstep.spring.internal.transaction.ConnectionState;
import dev.lockstep.testing.SqlSession;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.testing.TestQueue;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Synchronization;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hibernate.Session;
import org.junit.jupiter.api.function.Executable;
import org.postgresql.PGConnection;
import org.postgresql.jdbc.AutoSave;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Methods that declare a transaction which Spring does not commit on Lockstep's connection. {@link SpringProgramsIT} combines them. */
class SpringJoinedIT extends OnSharedServer {
    static class Service {
        @Transactional
        public void call(Runnable body) {
            body.run();
        }
    }

    static class Entities {
        @PersistenceContext
        private EntityManager entities;
    }

    private ConfigurableApplicationContext context;
    private TestQueue queue;
    private Output log;

    @SpringTest
    void withJdbc() {
        check(withPool(true).start(Events.class, Service.class), this::aFailureUndoesTheMethod, this::aSuccessCommitsTheMethod,
            this::theListenersSqlIsKept, this::aLostListenersSqlIsReported, this::aCaughtFailureIsReported, this::aCaughtRefusalCostsNoRow,
            this::anEarlierRollbackDoesNotCount, this::aBoundConnectionIsNoTransaction, this::aFailureBeforeTheCommitStoresNothing,
            this::aCaughtFailureThatHasOnlyReadCostsNothing, this::aCaughtFailureThatHasWrittenIsReported,
            this::aFailureWithoutSqlBeginsNoTransaction, this::aLossInTheMethodsCallbackIsReported, this::sqlAfterTheLastPushIsKept,
            this::aPushInAnotherManagersTransactionFailsWithTheMethod, this::aPushInTheMethodsCallbackCommitsAtOnce);
    }

    @SpringTest
    void withJdbcWithoutAutocommit() {
        check(withPool(false).start(Events.class, Service.class), this::aFailureUndoesTheMethod,
            this::aSuccessCommitsTheMethod, this::theListenersSqlIsKept, this::aBoundConnectionIsNoTransaction,
            this::aRowFollowsThePushOfAnotherManager, this::sqlAfterTheLastPushIsKept, this::aListenerWithoutAPushIsLeftToSpring,
            this::aPushInAnotherManagersTransactionFailsWithTheMethod);
    }

    @SpringTest
    void withJms() {
        check(withPool(true).withJms().start(Events.class, Service.class), this::theListenerOfAnotherManagerCannotLeaveATemplate,
            this::theListenerOfAnotherManagerJoinsTheMethod, this::outsideAMethodThatListenerSendsAtOnce);
    }

    @SpringTest
    void withJpa() {
        check(startWithJpa(withPool(true), true),
            this::anEntityIsRefused, this::aListenersEntityIsReported, this::aSuccessCommitsTheMethod, this::aFailureUndoesTheMethod,
            this::anEarlierRollbackDoesNotCount, this::aMethodIsRefusedAfterAReadOnlyTransaction, this::aCallbackIsRefusedWithAutocommit,
            this::aFailureBeforeTheCommitStoresNothing, this::anAttributeWithoutEqualsIsNoChange,
            this::aLaterTransactionDoesNotWriteARefusedEntity, this::aFailureThatIsStoredAlreadyCostsNoMessage,
            this::aCaughtFailureAfterThePushCostsNoMessage, this::theCheckRunsNoCallback, this::sqlAfterTheLastPushIsKept,
            this::aPushInAnotherManagersTransactionFailsWithTheMethod, this::aFailureBeforeTheMethodsCommitStoresNothing,
            this::aFailureUndoesATemplate, this::aCaughtFailureOfAMethodThatHasPushedIsReported,
            this::aFailedMethodWithoutAPushKeepsItsRows, this::aFailedStatementBeforeThePushUndoesOnlyItself,
            this::aConstraintIsDeferredAgainAfterThePush, this::manyStatementsTakeFewLocks, this::aPushInTheMethodsCallbackCommitsAtOnce,
            this::theConnectionIsAsItWas);
    }

    @SpringTest
    void withJpaAndJms() {
        check(startWithJpa(new Application().withJms(), true), this::aCallbacksSendAfterAnEntityIsRefused,
            this::aCallbackThatOnlyReadsEntitiesSendsAtOnce, this::aRefusedMessageDetachesNoEntityOfTheRequest,
            this::aSetterCostsOtherListenersNoMessage, this::eachKindOfChangeCountsOnlyForItsListener, this::aCallbacksSetterCostsNoMessage,
            this::aNestedListenerExcusesNoChange, this::anotherListenersFailureDetachesNoEntity,
            this::anImportsListenersDoNotEachVisitAllEntities, this::aSecondTransactionSeesTheMethodsRows,
            this::rowsBeforeASecondTransactionAreReported);
    }

    @SpringTest
    void withJpaWithoutAutocommit() {
        check(startWithJpa(new Application(), false), this::aListenerOfHibernateMayPushAfterTheCommit,
            this::aChangeThatAnotherTransactionHasStoredIsNotLost, this::aCaughtFailureThatHasOnlyReadCostsNothing,
            this::aChangedCollectionOrEmbeddedValueIsRefused, this::whatOnlyAFlushWouldFindIsRefused,
            this::aCascadeThatIsStoredIsNoChange, this::sqlAfterTheLastPushIsKept, this::aFailureBeforeTheMethodsCommitStoresNothing);
    }

    private static ConfigurableApplicationContext startWithJpa(Application application, boolean autoCommit) {
        Note.createTables();
        return application.withJpa().with("spring.datasource.hikari.auto-commit", autoCommit)
            .start(Events.class, Service.class, Entities.class);
    }

    @SpringTest
    void aJoinedMethodIsRecorded() {
        Application application = new Application().with("lockstep.enabled", false);
        try (ConfigurableApplicationContext started = application.start(Events.class, Service.class)) {
            context = started;
            LockstepTemplate lockstep = context.getBean(LockstepTemplate.class);
            assertNull(inListener(() -> inMethod(() -> lockstep.push("mails", "kept"))));
            assertSays("the credit fails", inListener(() -> inMethod(() -> {
                lockstep.push("mails", "undone");
                fail();
            })));
            assertEquals(List.of("kept"), context.getBean(RecordedPushes.class).payloads("mails", String.class));
        }
    }

    private void anEntityIsRefused() {
        assertSays("REQUIRES_NEW", inListener(() -> inMethod(() -> {
            persist("order");
            push("job");
        })));
        assertSays("the credit fails", inListener(() -> inMethod(() -> {
            persist("order");
            push("job");
            fail();
        })));
        assertStored(List.of(), List.of());
    }

    private void aListenersEntityIsReported() {
        assertNull(inListener(() -> push("quiet")));
        assertWarnings(0, "JPA changes");
        assertNull(inListener(() -> {
            push("job");
            persist("order");
        }));
        assertWarnings(1, "JPA changes");
        assertStored(List.of(), List.of("quiet", "job"));
    }

    private void aFailureUndoesTheMethod() {
        assertSays("the credit fails", inListener(this::transferAndFail));
        assertStored(List.of(), List.of());
        assertWarnings(0, "REQUIRES_NEW");
    }

    private void aSuccessCommitsTheMethod() {
        assertNull(inListener(() -> inMethod(() -> {
            insert("debit");
            push("job");
            insert("credit");
        })));
        assertStored(List.of("credit", "debit"), List.of("job"));
    }

    private void theListenersSqlIsKept() {
        assertNull(inListener(() -> {
            insert("audit");
            assertThrows(IllegalStateException.class, this::transferAndFail);
            assertThrows(IllegalStateException.class, () -> inMethod(() -> {
                insert("a debit without a push");
                fail();
            }));
            push("failed");
        }));
        assertStored(List.of("audit"), List.of("failed"));
        assertWarnings(0, "REQUIRES_NEW");
    }

    private void sqlAfterTheLastPushIsKept() {
        assertNull(inListener(() -> {
            push("of the listener");
            insert("first");
        }));
        assertNull(inListener(() -> {
            inMethod(() -> push("of a method"));
            insert("second");
        }));
        assertStored(List.of("first", "second"), List.of("of the listener", "of a method"));
    }

    private void aListenerWithoutAPushIsLeftToSpring() {
        assertNull(inListener(() -> insert("rolled back by the pool")));
        assertStored(List.of(), List.of());
    }

    private void aLostListenersSqlIsReported() {
        assertSays("the credit fails", inListener(() -> context.getBean(JdbcTemplate.class).execute((Connection held) -> {
            insert("audit");
            transferAndFail();
            return null;
        })));
        assertStored(List.of(), List.of());
        assertWarnings(1, "earlier SQL");
    }

    private void aFailureUndoesATemplate() {
        assertSays("the credit fails", inListener(() -> inTemplate(() -> {
            insert("debit");
            push("job");
            fail();
        })));
        assertStored(List.of(), List.of());
    }

    private void aCaughtFailureOfAMethodThatHasPushedIsReported() {
        assertSays("was rolled back", inListener(() -> inMethod(() -> assertThrows(IllegalStateException.class, this::transferAndFail))));
        assertStored(List.of(), List.of());
    }

    /** Without Lockstep, each of its statements commits by itself. */
    private void aFailedMethodWithoutAPushKeepsItsRows() {
        assertSays("the credit fails", inListener(() -> inMethod(() -> {
            insertAmongFailures();
            fail();
        })));
        assertStored(List.of("a", "b", "c"), List.of());
    }

    private void aFailedStatementBeforeThePushUndoesOnlyItself() {
        assertNull(inListener(() -> inMethod(() -> {
            insertAmongFailures();
            push("job");
        })));
        assertStored(List.of("a", "b", "c"), List.of("job"));
    }

    private void insertAmongFailures() {
        insert("a");
        // its constraint is deferred
        assertThrows(DuplicateKeyException.class, () -> insert("a"));
        assertThrows(DataAccessException.class, () -> context.getBean(JdbcTemplate.class).execute((Statement both) ->
            both.execute("insert into spring_row (name) values ('b')") || both.execute("select 1 / 0")));
        assertThrows(RuntimeException.class, context.getBean(Entities.class).entities.createNativeQuery("select 1 / 0")::getResultList);
        insert("c");
    }

    private void aConstraintIsDeferredAgainAfterThePush() {
        assertNull(inListener(() -> inMethod(() -> {
            insert("a");
            push("job");
            insert("a");
            context.getBean(JdbcTemplate.class).update("update spring_row set name = 'b' where ctid = (select max(ctid) from spring_row)");
        })));
        assertStored(List.of("a", "b"), List.of("job"));
    }

    /** Each open savepoint that has written holds a lock, and PostgreSQL has room for some thousands. */
    private void manyStatementsTakeFewLocks() {
        assertNull(inListener(() -> inMethod(() -> {
            IntStream.range(0, 300).forEach(n -> insert("row " + n));
            int locks = context.getBean(JdbcTemplate.class)
                .queryForObject("select count(*) from pg_locks where pid = pg_backend_pid()", Integer.class);
            assertTrue(locks < 100, locks + " locks");
        })));
        assertEquals(300, Row.names().size());
    }

    private void theConnectionIsAsItWas() {
        List<Object> states = new ArrayList<>();
        Stream.<Runnable>of(() -> { }, SpringJoinedIT::fail, () -> push("job"), this::transferAndFail).forEach(ending -> inListener(() -> {
            try {
                inMethod(() -> {
                    context.getBean(JdbcTemplate.class).execute("select 1");
                    ending.run();
                });
            } finally {
                states.add(context.getBean(JdbcTemplate.class).execute((Connection own) ->
                    List.of(own.getAutoCommit(), own.unwrap(PGConnection.class).getAutosave())));
            }
        }));
        assertEquals(Collections.nCopies(4, List.of(true, AutoSave.NEVER)), states);
    }

    /** It would otherwise wait for ever for the lock of a row that the method has changed. */
    private void aSecondTransactionSeesTheMethodsRows() {
        assertNull(inListener(() -> inMethod(() -> {
            insert("ordered");
            inOwnTransaction(() -> context.getBean(JdbcTemplate.class).update("update spring_row set name = 'paid'"));
        })));
        assertStored(List.of("paid"), List.of());
    }

    private void rowsBeforeASecondTransactionAreReported() {
        assertSays("the credit fails", inListener(() -> inMethod(() -> {
            insert("order");
            inOwnTransaction(() -> insert("audit"));
            transferAndFail();
        })));
        assertStored(List.of("audit", "order"), List.of());
        assertWarnings(1, "autocommit");
    }

    private void aCaughtFailureIsReported() {
        assertSays("was rolled back", inListener(() -> inMethod(() -> {
            push("job");
            assertThrows(IllegalStateException.class, this::transferAndFail);
        })));
        assertStored(List.of(), List.of());
    }

    private void aCaughtRefusalCostsNoRow() {
        assertNull(inListener(() -> inMethod(() -> {
            push("job");
            assertThrows(DataAccessException.class, () -> context.getBean(LockstepTemplate.class).push("no-such-queue", 1));
            insert("put off");
        })));
        assertStored(List.of("put off"), List.of("job"));
    }

    private void aLossInTheMethodsCallbackIsReported() {
        assertNull(inListener(() -> inCallback(() -> inMethod(() -> push("kept")))));
        assertWarnings(0, ProgramBooks.LOSS_REPORT);
        Runnable failingSql = () -> context.getBean(JdbcTemplate.class).execute("select 1 / 0");
        for (Runnable failure : List.of(this::transferAndFail, failingSql)) {
            assertNull(inListener(() -> inCallback(() -> {
                inMethod(() -> push("undone"));
                assertThrows(RuntimeException.class, failure::run);
            })));
        }
        assertStored(List.of(), List.of("kept"));
        assertWarnings(2, ProgramBooks.LOSS_REPORT);
    }

    private void aPushInTheMethodsCallbackCommitsAtOnce() {
        assertNull(inListener(() -> inCallback(() -> {
            insert("order");
            push("job");
            assertThrows(DataAccessException.class, () -> context.getBean(JdbcTemplate.class).execute("select 1 / 0"));
        })));
        assertStored(List.of("order"), List.of("job"));
        assertWarnings(0, ProgramBooks.LOSS_REPORT);
    }

    private void anEarlierRollbackDoesNotCount() {
        assertThrows(IllegalStateException.class, () -> inMethod(() -> inMethod(() -> {
            context.publishEvent(new Later(() -> inMethod(() -> push("compensate"))));
            context.getBeanProvider(Entities.class).ifAvailable(jpa -> persist("undone"));
            fail();
        })));
        assertStored(List.of(), List.of("compensate"));
    }

    /** Hibernate would not even notice a change of an entity. */
    private void aMethodIsRefusedAfterAReadOnlyTransaction() {
        TransactionTemplate reading = new TransactionTemplate(context.getBean(JpaTransactionManager.class));
        reading.setReadOnly(true);
        reading.executeWithoutResult(status -> context.publishEvent(new Later(() -> inMethod(() -> push("viewed")))));
        assertSays("REQUIRES_NEW", context.getBean(Events.class).failures.poll());
        assertStored(List.of(), List.of());
    }

    private void aCallbackIsRefusedWithAutocommit() {
        assertSays("REQUIRES_NEW", assertThrows(IllegalTransactionStateException.class, () -> inCallback(() -> inMethod(() -> {
            push("job");
            persist("order");
        }))));
        assertStored(List.of(), List.of());
    }

    private void aCallbacksSendAfterAnEntityIsRefused() {
        assertSays("REQUIRES_NEW", assertThrows(RuntimeException.class, () -> inCallback(() -> {
            persist("order");
            send("job");
        })));
        assertStored(List.of(), List.of());
    }

    private void aCallbackThatOnlyReadsEntitiesSendsAtOnce() {
        inMethod(() -> {
            persist("order");
            context.getBean(Entities.class).entities.persist(new Note());
            inCallback(() -> send("job"));
        });
        assertStored(List.of("order"), List.of("job"));
    }

    private void anAttributeWithoutEqualsIsNoChange() {
        Map<String, Consumer<Note>> listeners = Map.of("reads", note -> { }, "renames", note -> note.name = "another",
            "edits", note -> note.text.content = "another", "edits JSON", note -> note.settings.theme = "light");
        listeners.forEach((name, listener) -> inMethod(() -> {
            Note note = new Note();
            context.getBean(Entities.class).entities.persist(note);
            context.publishEvent(new Later(() -> inMethod(() -> {
                listener.accept(note);
                push(name);
            })));
        }));
        assertEquals(3, context.getBean(Events.class).failures.size());
        assertStored(List.of(), List.of("reads"));
    }

    private void aLaterTransactionDoesNotWriteARefusedEntity() {
        inWebRequest(() -> {
            anEntityIsRefused();
            inMethod(() -> persist("later"));
        });
        assertStored(List.of("later"), List.of());
    }

    private void aRefusedMessageDetachesNoEntityOfTheRequest() {
        Map<String, Consumer<String>> senders = Map.of("after a push", this::push, "after a send", this::send);
        senders.forEach((name, sender) -> inWebRequest(() -> {
            Row row = new Row();
            inMethod(() -> context.getBean(Entities.class).entities.persist(row));
            afterPersisting(note -> {
                note.name = "late";
                sender.accept("job");
            });
            assertSays("REQUIRES_NEW", context.getBean(Events.class).failures.poll());
            inMethod(() -> row.name = name);
        }));
        assertStored(List.of("after a push", "after a send"), List.of());
    }

    private void aSetterCostsOtherListenersNoMessage() {
        inListeners(note -> push("before"), note -> note.name = "late", note -> push("pushed"), note -> inMethod(() -> {
            insert("order");
            push("of a method");
        }));
        assertStored(List.of("order"), List.of("before", "pushed", "of a method"));
        inListeners(note -> note.name = "late", note -> send("sent"));
        assertStored(List.of("order"), List.of("sent"));
        assertEquals(List.of(), List.copyOf(context.getBean(Events.class).failures));
        assertWarnings(0, "JPA changes");
    }

    private void eachKindOfChangeCountsOnlyForItsListener() {
        List<ObjIntConsumer<Note>> changes = List.of((note, n) -> note.name = "name " + n, (note, n) -> note.text.content = "text " + n,
            (note, n) -> note.settings.theme = "theme " + n, (note, n) -> note.address.city = "city " + n,
            (note, n) -> note.tags.add("tag " + n), (note, n) -> note.stops.get(0).city = "stop " + n, (note, n) -> note.row = new Row(),
            (note, n) -> note.origin.source = new Row(), (note, n) -> note.seal = Note.Seal.on(note), (note, n) -> persist("row " + n),
            (note, n) -> (n == 1 ? (Runnable) () -> note.name = "one" : (Runnable) () -> note.total = BigDecimal.TEN).run());
        assertAll(IntStream.range(0, changes.size()).<Executable>mapToObj(kind -> () -> {
            context.getBean(Events.class).failures.clear();
            inListeners(note -> changes.get(kind).accept(note, 1), note -> push(kind + " after one"), note -> {
                changes.get(kind).accept(note, 2);
                push(kind + " refused");
            }, note -> push(kind + " after two"));
            assertStored(List.of(), List.of(kind + " after one", kind + " after two"));
            assertSays("REQUIRES_NEW", context.getBean(Events.class).failures.poll());
        }));
    }

    private void aCallbacksSetterCostsNoMessage() {
        Note note = new Note();
        inMethod(() -> {
            context.getBean(Entities.class).entities.persist(note);
            inCallback(() -> note.name = "late");
            context.publishEvent(new Later(() -> push("job")));
        });
        assertStored(List.of(), List.of("job"));
    }

    private void aNestedListenerExcusesNoChange() {
        afterPersisting(note -> {
            note.name = "late";
            inMethod(() -> context.publishEvent(new Later(() -> { })));
            push("job");
        });
        assertSays("REQUIRES_NEW", context.getBean(Events.class).failures.poll());
        assertStored(List.of(), List.of());
    }

    /** With open-in-view, a later transaction of the request writes what a listener has changed. */
    private void anotherListenersFailureDetachesNoEntity() {
        inWebRequest(() -> {
            inListeners(note -> persist("late"), note -> transferAndFail());
            inMethod(() -> { });
        });
        assertSays("the credit fails", context.getBean(Events.class).failures.poll());
        assertStored(List.of("late"), List.of());
    }

    private void anImportsListenersDoNotEachVisitAllEntities() {
        Note note = new Note();
        inMethod(() -> {
            context.getBean(Entities.class).entities.persist(note);
            for (int n = 0; n < 500; n++) {
                persist("row " + n);
                context.publishEvent(new Later(() -> { }));
            }
            context.publishEvent(new Later(() -> push("imported")));
            context.publishEvent(new Later(() -> note.name = "late"));
            context.publishEvent(new Later(() -> push("after the setter")));
        });
        assertTrue(note.text.conversions < 250, note.text.conversions + " conversions");
        assertStored(Row.names(), List.of("imported", "after the setter"));
    }

    /** Each gets the note that the transaction has stored. */
    @SafeVarargs
    private void inListeners(Consumer<Note>... listeners) {
        Note note = new Note();
        note.stops.add(new Note.Address());
        inMethod(() -> {
            context.getBean(Entities.class).entities.persist(note);
            for (Consumer<Note> listener : listeners) {
                context.publishEvent(new Later(() -> listener.accept(note)));
            }
        });
    }

    /** As with {@code spring.jpa.open-in-view}. */
    private void inWebRequest(Runnable request) {
        EntityManagerFactory factory = context.getBean(EntityManagerFactory.class);
        try (EntityManager ofRequest = factory.createEntityManager()) {
            TransactionSynchronizationManager.bindResource(factory, new EntityManagerHolder(ofRequest));
            request.run();
        } finally {
            TransactionSynchronizationManager.unbindResource(factory);
        }
    }

    private void aFailureThatIsStoredAlreadyCostsNoMessage() {
        assertNull(inListener(() -> inMethod(() -> {
            insert("order");
            assertThrows(IllegalStateException.class, () -> inMethod(SpringJoinedIT::fail));
            push("job");
        })));
        assertStored(List.of("order"), List.of("job"));
    }

    private void aCaughtFailureAfterThePushCostsNoMessage() {
        assertNull(inListener(() -> inMethod(() -> {
            insert("order");
            push("job");
            assertThrows(IllegalStateException.class, () -> inMethod(SpringJoinedIT::fail));
        })));
        assertWarnings(1, "Nothing is rolled back");
        assertStored(List.of("order"), List.of("job"));
    }

    private void aCaughtFailureThatHasOnlyReadCostsNothing() {
        assertNull(inListener(() -> inMethod(() -> {
            assertThrows(DataAccessException.class,
                () -> inMethod(() -> context.getBean(JdbcTemplate.class).queryForObject("select 1 where false", Integer.class)));
            insert("order");
            push("job");
        })));
        assertStored(List.of("order"), List.of("job"));
    }

    private void aCaughtFailureThatHasWrittenIsReported() {
        assertSays("was rolled back", inListener(() -> inMethod(() -> {
            assertThrows(IllegalStateException.class, () -> inMethod(() -> {
                insert("debit");
                fail();
            }));
            push("job");
        })));
        assertStored(List.of(), List.of());
    }

    /** Hibernate calls its post-commit listeners at the same point. */
    private void aListenerOfHibernateMayPushAfterTheCommit() {
        inMethod(() -> {
            persist("order");
            Session session = (Session) context.getBean(Entities.class).entities.getDelegate();
            session.getTransaction().registerSynchronization(new Synchronization() {
                @Override
                public void beforeCompletion() {
                    push("before");
                }

                @Override
                public void afterCompletion(int status) {
                    push("after");
                }
            });
        });
        assertStored(List.of("order"), List.of("before", "after"));
    }

    private void aChangeThatAnotherTransactionHasStoredIsNotLost() {
        storeAndChangeAgain((note, n) -> note.name = "step " + n);
        storeAndChangeAgain((note, n) -> note.paidAt = Instant.ofEpochSecond(n, 123_456_789));
        storeAndChangeAgain((note, n) -> note.total = new BigDecimal(n + ".785"));
        storeAndChangeAgain((note, n) -> note.text.content = "text " + n);
        storeAndChangeAgain((note, n) -> note.settings.theme = "theme " + n);
        assertStored(List.of(), Collections.nCopies(5, "stored"));
    }

    private void storeAndChangeAgain(ObjIntConsumer<Note> change) {
        afterPersisting(note -> {
            change.accept(note, 1);
            inOwnTransaction(() -> context.getBean(Entities.class).entities.merge(note));
            inMethod(() -> push("stored"));
            change.accept(note, 2);
            inMethod(() -> push("lost"));
        });
        assertSays("REQUIRES_NEW", context.getBean(Events.class).failures.poll());
    }

    private void aChangedCollectionOrEmbeddedValueIsRefused() {
        assertRefused(note -> { }, note -> note.tags.add("paid"));
        assertRefused(note -> { }, note -> note.address.city = "Rome");
        assertStored(List.of(), List.of());
    }

    private void theCheckRunsNoCallback() {
        afterPersisting(note -> {
            int updates = note.updates;
            inMethod(() -> {
                insert("order");
                push("job");
            });
            push("updates " + (note.updates - updates));
        });
        assertStored(List.of("order"), List.of("job", "updates 0"));
    }

    private void whatOnlyAFlushWouldFindIsRefused() {
        Consumer<Note> plain = note -> { };
        assertAll(() -> assertRefused(plain, note -> note.row = new Row()),
            () -> assertRefused(plain, note -> note.origin.source = new Row()),
            () -> assertRefused(plain, note -> note.seal = Note.Seal.on(note)),
            () -> assertRefused(note -> note.seal = Note.Seal.on(note), note -> note.seal = null),
            () -> assertRefused(note -> note.stops.add(new Note.Address()), note -> note.stops.get(0).city = "Rome"));
        assertStored(List.of(), List.of());
    }

    private void assertRefused(Consumer<Note> prepare, Consumer<Note> change) {
        Note prepared = new Note();
        prepare.accept(prepared);
        afterPersisting(prepared, note -> inMethod(() -> {
            change.accept(note);
            push("job");
        }));
        assertSays("REQUIRES_NEW", context.getBean(Events.class).failures.poll());
    }

    private void aCascadeThatIsStoredIsNoChange() {
        EntityManager entities = context.getBean(Entities.class).entities;
        inMethod(() -> {
            Note sealed = new Note();
            Note opened = new Note();
            opened.seal = Note.Seal.on(opened);
            opened.stops.add(new Note.Address());
            entities.persist(sealed);
            entities.persist(opened);
            entities.flush();
            sealed.seal = Note.Seal.on(sealed);
            opened.seal = null;
            context.publishEvent(new Later(() -> inMethod(() -> push("committed"))));
        });
        afterPersisting(note -> {
            note.seal = Note.Seal.on(note);
            inOwnTransaction(() -> entities.merge(note));
            inMethod(() -> push("merged"));
        });
        assertStored(List.of(), List.of("committed", "merged"));
    }

    /** A statement there would take a snapshot, under which a later update of the method could conflict. */
    private void aFailureWithoutSqlBeginsNoTransaction() {
        List<ConnectionState> states = new ArrayList<>();
        assertNull(inListener(() -> {
            assertThrows(IllegalStateException.class, () -> inMethod(SpringJoinedIT::fail));
            states.add(context.getBean(JdbcTemplate.class).execute((Connection own) -> ConnectionState.of(own)));
        }));
        assertEquals(List.of(ConnectionState.IDLE), states);
    }

    private void afterPersisting(Consumer<Note> listener) {
        afterPersisting(new Note(), listener);
    }

    private void afterPersisting(Note note, Consumer<Note> listener) {
        inMethod(() -> {
            context.getBean(Entities.class).entities.persist(note);
            context.publishEvent(new Later(() -> listener.accept(note)));
        });
    }

    private void inOwnTransaction(Runnable work) {
        TransactionTemplate own = new TransactionTemplate(context.getBean(JpaTransactionManager.class));
        own.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
        own.executeWithoutResult(status -> work.run());
    }

    private void aRowFollowsThePushOfAnotherManager() {
        assertNull(inListener(() -> inMethod(() -> {
            inOtherTransaction(status -> push("job"));
            insert("order");
        })));
        assertStored(List.of("order"), List.of("job"));
    }

    private void aPushInAnotherManagersTransactionFailsWithTheMethod() {
        assertSays("the credit fails", inListener(() -> inMethod(() -> {
            inOtherTransaction(status -> push("job"));
            insert("order");
            fail();
        })));
        assertStored(List.of(), List.of());
    }

    private void theListenerOfAnotherManagerJoinsTheMethod() {
        Runnable sendAndPush = () -> afterOtherTransaction(() -> {
            send("sent");
            push("pushed");
        });
        assertSays("the credit fails", inListener(() -> inMethod(() -> {
            sendAndPush.run();
            fail();
        })));
        assertStored(List.of(), List.of());
        assertNull(inListener(() -> inMethod(sendAndPush)));
        assertStored(List.of(), List.of("sent", "pushed"));
    }

    private void theListenerOfAnotherManagerCannotLeaveATemplate() {
        assertSays("another manager's transaction", inListener(() -> inTemplate(() -> afterOtherTransaction(() -> send("sent")))));
        assertSays("needs an open transaction", inListener(() -> inTemplate(() -> afterOtherTransaction(() -> push("pushed")))));
        assertStored(List.of(), List.of());
    }

    private void outsideAMethodThatListenerSendsAtOnce() {
        assertNull(inListener(() -> afterOtherTransaction(() -> send("sent"))));
        assertNull(inListener(() -> {
            inMethod(() -> afterOtherTransaction(() -> { }));
            push("pushed");
        }));
        assertStored(List.of(), List.of("sent", "pushed"));
    }

    private void afterOtherTransaction(Runnable listener) {
        inOtherTransaction(status -> context.publishEvent(new Later(listener)));
    }

    private void send(String text) {
        context.getBean(JmsTemplate.class).convertAndSend(queue.name(), text);
    }

    /** Spring does not roll back after this kind of exception. */
    private void aFailureBeforeTheCommitStoresNothing() {
        assertThrows(IllegalTransactionStateException.class, () -> inMethod(() -> {
            insert("debit");
            push("job");
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void beforeCommit(boolean readOnly) {
                    throw new IllegalTransactionStateException("the credit fails");
                }
            });
        }));
        inMethod(() -> push("the connection is back"));
        assertStored(List.of(), List.of("the connection is back"));
    }

    /** The method's first use of the connection is in its callback. */
    private void aFailureBeforeTheMethodsCommitStoresNothing() {
        assertSays("the credit fails", inListener(() -> inMethod(() ->
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void beforeCommit(boolean readOnly) {
                    push("job");
                    insert("debit");
                    throw new IllegalTransactionStateException("the credit fails");
                }
            }))));
        assertStored(List.of(), List.of());
    }

    private void aBoundConnectionIsNoTransaction() {
        inOtherTransaction(status -> {
            LockstepTemplate lockstep = context.getBean(LockstepTemplate.class);
            assertThrows(IllegalTransactionStateException.class, () -> push("job"));
            assertThrows(IllegalTransactionStateException.class, () -> lockstep.pushAll(queue.name(), List.of("job")));
        });
        assertStored(List.of(), List.of());
    }

    /** A single connection shows that no push needs a second. */
    private static Application withPool(boolean autoCommit) {
        return new Application().with("spring.datasource.hikari.maximum-pool-size", 1)
            .with("spring.datasource.hikari.auto-commit", autoCommit);
    }

    private void check(ConfigurableApplicationContext started, Runnable... cases) {
        try (started) {
            context = started;
            assertAll(List.of(cases).stream().<Executable>map(one -> () -> {
                Row.createTable();
                queue = new TestQueue();
                context.getBean(Events.class).failures.clear();
                try (Output output = new Output()) {
                    log = output;
                    one.run();
                }
            }));
        }
    }

    /** Returns the listener's exception, or null. */
    private RuntimeException inListener(Runnable listener) {
        inMethod(() -> context.publishEvent(new Later(listener)));
        return context.getBean(Events.class).failures.poll();
    }

    private void inCallback(Runnable callback) {
        inMethod(() -> TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCommit() {
                callback.run();
            }
        }));
    }

    private void inMethod(Runnable body) {
        context.getBean(Service.class).call(body);
    }

    private void inTemplate(Runnable body) {
        context.getBean(TransactionTemplate.class).executeWithoutResult(status -> body.run());
    }

    /** After a read from Lockstep's data source. */
    private void inOtherTransaction(Consumer<TransactionStatus> body) {
        JdbcTransactionManager reports = new JdbcTransactionManager(TestDatabase.ofTestServer().dataSource());
        context.getBeanFactory().initializeBean(reports, "reports");
        new TransactionTemplate(reports).executeWithoutResult(status -> {
            context.getBean(JdbcTemplate.class).execute("select 1");
            body.accept(status);
        });
    }

    private void transferAndFail() {
        inMethod(() -> {
            insert("debit");
            push("job");
            insert("fee");
            fail();
        });
    }

    private static void fail() {
        throw new IllegalStateException("the credit fails");
    }

    private void insert(String name) {
        context.getBean(JdbcTemplate.class).update("insert into spring_row (name) values (?)", name);
    }

    private void persist(String name) {
        Row row = new Row();
        row.name = name;
        context.getBean(Entities.class).entities.persist(row);
    }

    private void push(String payload) {
        context.getBean(LockstepTemplate.class).push(queue.name(), payload);
    }

    private void assertStored(List<String> rows, List<String> messages) {
        SqlSession.awaitMoved(TestDatabase.ofTestServer(), queue.name());
        assertEquals(List.of(rows, messages), List.of(Row.names(), queue.drain("g")));
    }

    private void assertWarnings(int count, String text) {
        assertEquals(count, log.linesWith(text).size(), () -> log.linesWith("").toString());
    }
}
