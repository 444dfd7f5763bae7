package dev.lockstep.programs.server.app;

/** What a statement does, and how it looks as code. */
public enum Word {
    USER_TRANSACTION("inUserTransaction(() -> {", "});"),
    /** Has a timeout of a second, and must outlast it. */
    BRIEF_TRANSACTION("inUserTransaction(ofSeconds(1), () -> {", "});"),
    EJB_REQUIRED("ejb.required(() -> {", "});"),
    EJB_REQUIRES_NEW("ejb.requiresNew(() -> {", "});"),
    EJB_NOT_SUPPORTED("ejb.notSupported(() -> {", "});"),
    EJB_BEAN_MANAGED("ejb.beanManaged(() -> {", "});"),
    REQUIRED("transactional.required(() -> {", "});"),
    REQUIRES_NEW("transactional.requiresNew(() -> {", "});"),
    NOT_SUPPORTED("transactional.notSupported(() -> {", "});"),

    IN_PROGRESS("fire(IN_PROGRESS, () -> {", "});"),
    BEFORE_COMPLETION("fire(BEFORE_COMPLETION, () -> {", "});"),
    AFTER_SUCCESS("fire(AFTER_SUCCESS, () -> {", "});"),
    AFTER_FAILURE("fire(AFTER_FAILURE, () -> {", "});"),

    SYNCHRONIZATION("registerBeforeCompletion(() -> {", "});"),
    AFTER_COMPLETION("registerAfterCompletion(() -> {", "});"),
    HIBERNATE_LISTENER("hibernate.persist(withPostPersist(() -> {", "}));"),
    ECLIPSELINK_LISTENER("eclipseLink.persist(withPostPersist(() -> {", "}));"),

    CONNECTION("try (Connection held = dataSource.getConnection()) {", "}"),
    /** The body does not use the connection of this word, or of the next seven. */
    READ_ONLY_CONNECTION("try (Connection reader = readOnly(dataSource)) {", "}"),
    CURSOR("try (ResultSet streamed = firstRow(dataSource)) {", "streamed.next(); }"),
    OWN_TRANSACTION("try (Connection own = withoutAutocommit(dataSource)) { insert(own); apply(push);", "own.commit(); }"),
    LAST_FETCH("try (ResultSet streamed = lastRow(dataSource)) {", "reader.commit(); }"),
    BEGIN_IN_SQL("try (Connection own = dataSource.getConnection()) { sql(own, BEGIN); insert(own); apply(push);", "sql(own, COMMIT); }"),
    ADVISORY_LOCK("try (Connection mutex = withoutAutocommit(dataSource)) { lockUntilCommit(mutex);", "requireLock(mutex); }"),
    SNAPSHOT("try (Connection reader = withoutAutocommit(dataSource)) { readRepeatably(reader);", "requireSnapshot(reader); }"),
    LOCAL_ROLE("try (Connection reader = withoutAutocommit(dataSource)) { setLocalRole(reader);", "requireRole(reader); }"),
    /** Has no autocommit, and has read a row. */
    MANUAL_CONNECTION("try (Connection held = withoutAutocommit(dataSource)) { select(held);", "}"),
    /** Another request has the connection meanwhile, and rolls back. */
    CLOSED_BY_EJB("ejb.close(dataSource.getConnection()); whileAnotherRequestHasIt(() -> {", "});"),
    /** The executor closes the connection when the body's first {@code begin()} has looked at it. */
    CLOSED_DURING_BEGIN("executor.closeSoon(dataSource.getConnection()); {", "}"),
    /** A plain thread has closed a connection and taken it again. With it, that thread stores a row and a message during the body. */
    AFTER_HAND_OVER("thread.closeAndTake(dataSource.getConnection()); inUserTransaction(() -> {", "});"),
    /** The same, but the thread closes it just before Payara enlists it. */
    DURING_HAND_OVER("thread.closeAndTakeSoon(dataSource.getConnection()); inUserTransaction(() -> {", "});"),
    /** A task of the managed executor has opened a connection. With it, the task stores a row and a message during the body. */
    BESIDE_TASK("executor.submit(withOwnConnection); inUserTransaction(() -> {", "});"),
    /** A plain thread has closed a connection, and Payara is giving it to a managed task, which goes on like that of the last word. */
    DURING_TAKE_OVER("thread.close(dataSource.getConnection()); executor.submit(withOwnConnection); inUserTransaction(() -> {", "});"),
    /** Suspends the transaction with the server's {@code TransactionManager}, as Spring does. */
    SUSPENDED("suspending(() -> {", "});"),
    /** Waits for a thread that the server does not manage. */
    IN_THREAD("inThread(() -> {", "});"),
    /** On Payara, the body's {@link #CONNECTION}, {@link #JDBC} and hand-overs use a second pool, which has XA. */
    WITH_XA("withXaPool(() -> {", "});"),
    TRY("try {", "} catch (RuntimeException ignored) { }"),
    /** Holds a row and a message with the same id. */
    TWINS("", ""),

    JDBC("insert(dataSource);"),
    HELD("insert(held);"),
    HIBERNATE("hibernate.persist(row);"),
    ECLIPSELINK("eclipseLink.persist(row);"),
    /** Flushes the provider that has persisted last. */
    FLUSH("flush();"),

    APPLY("lockstep.apply(push);"),
    APPLY_AT_COMMIT("lockstep.applyAtCommit(push);"),
    TIMER("lockstep.apply(timer);"),
    JMS("producer.send(queue, text);"),
    CONTEXT("context.push(push);"),

    THROW("throw new RuntimeException();"),
    ROLLBACK_ONLY("setRollbackOnly();"),
    BAD_SQL("try { execute(\"select 1 / 0\"); } catch (SQLException ignored) { }"),
    CLOSE("held.close();"),
    /** Other requests take many connections from the pool, and roll each one back. */
    OTHERS_ROLL_BACK("whileOtherRequestsRollBack();"),
    /** Has the pool replace its idle connections. */
    RENEW_POOL("abortIdleConnections();"),
    /** Takes a connection that another thread closes after the program. */
    LEAK("leaked.add(dataSource.getConnection());"),
    /** Ignores interrupts until the server has timed the transaction out, and throws. */
    HANG("hang();");

    public final String opening;
    public final String closing;

    Word(String code) {
        this(code, "");
    }

    Word(String opening, String closing) {
        this.opening = opening;
        this.closing = closing;
    }
}
