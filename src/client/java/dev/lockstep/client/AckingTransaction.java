package dev.lockstep.client;

import dev.lockstep.client.TransactionalHandler.Transaction;
import dev.lockstep.worker.spi.HandlerResult;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * One transaction of a handler, and how far it has come. An ack is its first statement, so the handler never runs for a single message that
 * is lost or settled. Messages that join it later are acked together at its end.
 */
@NullMarked
final class AckingTransaction implements Transactor.Work, Transactor.Ending {
    /**
     * What all transactions of a consumer have in common.
     *
     * @param takesLists otherwise the handler gets lists of one
     */
    record Plan(ConsumerContext context, SqlFunctions sql, Transactor transactions, TransactionalListHandler handler, boolean takesLists) {
    }

    /** Rolls the transaction back. */
    static final class NotCompleted extends Exception {
        private static final long serialVersionUID = 1;

        private final transient @Nullable HandlerResult result;

        NotCompleted(@Nullable HandlerResult result) {
            super("the handler returned " + result, null, true, false);
            this.result = result;
        }

        @Nullable HandlerResult result() {
            return result;
        }
    }

    private enum Stage { ACKING, HANDLING, HANDLED, COMMITTING }

    private final Plan plan;
    private final List<Leased> messages = new ArrayList<>();
    private final Supplier<@Nullable Leased> others;
    private Stage stage = Stage.ACKING;
    private @Nullable Connection connection;
    private @Nullable Connection unpooled;
    private boolean isEnded;
    private @Nullable SQLException refusedEnd;
    private boolean isDatabaseToBlame;
    private long leaseEndsAt;

    /** @param others gives messages that may join the first */
    AckingTransaction(Plan plan, Leased first, Supplier<@Nullable Leased> others) {
        this.plan = plan;
        this.others = others;
        messages.add(first);
    }

    /** Returns null if it has committed, otherwise why not. */
    @Nullable Throwable execute() {
        try {
            plan.transactions().transact(this);
            return isEnded ? null : refusedEnd != null ? refusedEnd
                : new IllegalStateException("the Transactor has returned, although its work was not finished");
        } catch (Throwable e) {
            return e;
        }
    }

    List<Leased> messages() {
        return messages;
    }

    boolean hasAcked() {
        return stage != Stage.ACKING;
    }

    boolean hasOutlivedLease() {
        return System.nanoTime() - leaseEndsAt > 0;
    }

    /** Whether it has had a conflict or lost its connection. Those of another database or transaction are failures of the handler. */
    boolean isExcused(Throwable failure) {
        return switch (stage) {
            case ACKING, HANDLING -> isDatabaseToBlame;
            case HANDLED -> Failures.isConflict(failure) || Failures.isDisconnect(failure) && isClosed(Objects.requireNonNull(unpooled));
            case COMMITTING -> Failures.isConflict(failure) || Failures.isDisconnect(failure);
        };
    }

    boolean mayHaveCommitted(Throwable failure) {
        return stage == Stage.COMMITTING && Failures.isDisconnect(failure);
    }

    @Override
    public void run(Connection own) throws Exception {
        begin(own).allowCommit();
    }

    @Override
    public Transactor.Ending begin(Connection own) throws Exception {
        stage = Stage.ACKING;
        isEnded = false;
        connection = own;
        boolean mayGrow = plan.takesLists();
        while (mayGrow) {
            mayGrow = grow();
        }
        int acked = plan.takesLists() ? messages.size() : 1;
        plan.sql().ackAndGuard(own, receipts(0, acked));
        leaseEndsAt = messages.get(0).lease().endsAt();
        stage = Stage.HANDLING;
        long start = System.nanoTime();
        Connection lent = LentConnection.of(own);
        call(messages.subList(0, acked), own, lent);
        for (int i = acked; i < messages.size() || !plan.takesLists() && System.nanoTime() - start < Demand.TURN && grow(); i++) {
            call(messages.subList(i, i + 1), own, lent);
        }
        if (acked < messages.size()) {
            plan.sql().ack(own, receipts(acked, messages.size()));
        }
        unpooled = own.isWrapperFor(Connection.class) ? own.unwrap(Connection.class) : own;
        stage = Stage.HANDLED;
        return this;
    }

    private boolean grow() {
        Leased another = messages.size() < plan.context().subscription().messagesPerTransaction() ? others.get() : null;
        return another != null && messages.add(another);
    }

    private List<String> receipts(int from, int to) {
        return messages.subList(from, to).stream().map(one -> Objects.requireNonNull(one.receipt())).toList();
    }

    private void call(List<Leased> some, Connection own, Connection lent) throws Exception {
        List<ReceivedMessage> received = some.stream().map(Leased::received).toList();
        Transaction transaction = new Transaction(lent, received.get(0).attempt());
        HandlerResult result;
        try {
            result = plan.context().call(received,
                () -> plan.handler().onMessages(received.stream().map(ReceivedMessage::message).toList(), transaction));
        } catch (Exception e) {
            // the exception need not tell: Hibernate's find returns null on a broken connection
            isDatabaseToBlame = isBrokenOrInConflict(own, e);
            throw e;
        }
        if (result == null || result.kind() != HandlerResult.Kind.COMPLETED) {
            throw new NotCompleted(result);
        }
    }

    private static boolean isBrokenOrInConflict(Connection own, Exception thrown) {
        try {
            SqlFunctions.unguarded(own).allowCommit();
            return false;
        } catch (SQLException e) {
            return !Failures.isAborted(e) || Failures.isConflict(thrown);
        }
    }

    private static boolean isClosed(Connection own) {
        try {
            return own.isClosed();
        } catch (SQLException e) {
            return true;
        }
    }

    @Override
    public void allowCommit() throws SQLException {
        end(false);
    }

    @Override
    public void commit() throws SQLException {
        end(true);
    }

    private void end(boolean commits) throws SQLException {
        stage = Stage.COMMITTING;
        try {
            SqlFunctions.allowCommit(Objects.requireNonNull(connection), commits);
            isEnded = true;
        } catch (SQLException e) {
            refusedEnd = e;
            throw e;
        }
    }
}
