package dev.lockstep.client;

import dev.lockstep.client.TransactionalHandler.Transaction;
import dev.lockstep.internal.PrefetchPolicy;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.Message;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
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

    private enum Stage { ACKING, REJECTED, HANDLING, HANDLED, COMMITTING }

    private final Plan plan;
    private final List<Leased> messages = new ArrayList<>();
    private final TransactionPolicy policy;
    private @Nullable Assignment others;
    private @Nullable MessageIsolation isolation;
    private Stage stage = Stage.ACKING;
    private @Nullable Connection connection;
    private @Nullable Connection unpooled;
    private boolean isEnded;
    private @Nullable SQLException refusedEnd;
    private boolean isDatabaseToBlame;
    private long leaseEndsAt;
    private long begunAt;
    /** The handler's failure, if the transactor runs the work again because of it. */
    private @Nullable Throwable repeatedAfter;

    /** @param others has the messages that may join the first; null if that one must run alone */
    AckingTransaction(Plan plan, TransactionPolicy policy, Leased first, @Nullable Assignment others) {
        this.plan = plan;
        this.policy = policy;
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
            if (repeatedAfter != null && stage == Stage.ACKING && Failures.isLeaseLost(e)) {
                // the lease has expired between the two runs, and the failure of the first must still count
                stage = Stage.HANDLING;
                return repeatedAfter;
            }
            if (Failures.isDeadlock(e) && messages.size() > 1) {
                stopSharing("a shared transaction has run into a deadlock");
            }
            return e;
        } finally {
            stopWatching();
        }
    }

    List<Leased> messages() {
        return messages;
    }

    boolean hasAcked() {
        return stage != Stage.ACKING && stage != Stage.REJECTED;
    }

    boolean wasRejected() {
        return stage == Stage.REJECTED;
    }

    boolean hasOutlivedLease() {
        return System.nanoTime() - leaseEndsAt > 0;
    }

    /**
     * Whether a failure costs no attempt: this transaction has had a conflict, or has lost its connection in an outage. The same errors
     * from another database or transaction are failures of the handler.
     */
    boolean isExcused(Throwable failure) {
        return !hasTimedOut(failure) && switch (stage) {
            case ACKING, REJECTED, HANDLING -> isDatabaseToBlame;
            case HANDLED -> Failures.isConflict(failure) || Failures.isDisconnect(failure) && isClosed(Objects.requireNonNull(unpooled));
            case COMMITTING -> Failures.isConflict(failure) || Failures.isDisconnect(failure);
        };
    }

    /** A framework may hide why PostgreSQL has closed the connection. In that case the elapsed time decides. */
    private boolean hasTimedOut(Throwable failure) {
        return Failures.isSessionTimeout(failure)
            || policy.exceedsTimeout(begunAt) && !Failures.isConflict(failure) && !Failures.isShutdown(failure);
    }

    boolean mayHaveCommitted(Throwable failure) {
        return stage == Stage.COMMITTING && Failures.isDisconnect(failure);
    }

    @Override
    public void run(Connection own) throws Exception {
        begin(own).allowCommit();
    }

    @Override
    public void stopSharing(String reason) {
        if (!plan.takesLists()) {
            policy.stopSharing(reason);
        }
    }

    @Override
    public Optional<Message> firstMessage() {
        return Optional.of(messages.get(0).received().message());
    }

    @Override
    public void rejectFirstMessage() {
        stage = Stage.REJECTED;
        leaseEndsAt = messages.get(0).lease().endsAt();
    }

    @Override
    public boolean mayRepeatAfter(Throwable failure) {
        if (messages.size() > 1 || stage != Stage.HANDLING || plan.context().isClosing() || isExcused(failure) || Failures.isFull(failure)
                || MissingRight.isCauseOf(failure)) {
            return false;
        }
        others = null;
        repeatedAfter = failure;
        return true;
    }

    @Override
    public Transactor.Ending begin(Connection own) throws Exception {
        stopSharing("its Transactor does not pass a Transactor.Sharing to begin");
        return begin(own, () -> false);
    }

    @Override
    public Transactor.Ending begin(Connection own, Transactor.Sharing framework) throws Exception {
        if (stage != Stage.ACKING && messages.size() > 1 && !plan.takesLists()) {
            throw new IllegalStateException("a shared transaction is not repeated as a whole");
        }
        stage = Stage.ACKING;
        isEnded = false;
        connection = own;
        begunAt = System.nanoTime();
        boolean mayGrow = plan.takesLists();
        while (mayGrow) {
            mayGrow = addMessage(framework);
        }
        int acked = messages.size();
        plan.sql().ackAndGuard(own, receipts(0, acked));
        leaseEndsAt = messages.get(0).lease().endsAt();
        policy.refreshIfDue(own);
        if (plan.takesLists() ? acked > 1 : others != null && policy.shares()) {
            handleShared(own, framework, acked);
        } else {
            call(messages, own, LentConnection.of(own, null));
        }
        unpooled = own.isWrapperFor(Connection.class) ? own.unwrap(Connection.class) : own;
        stage = Stage.HANDLED;
        return this;
    }

    private void handleShared(Connection own, Transactor.Sharing framework, int acked) throws Exception {
        MessageIsolation shared = new MessageIsolation(own, plan.sql(), policy, framework);
        isolation = shared;
        Connection lent = shared.lend(plan.takesLists());
        long start = System.nanoTime();
        try {
            call(messages, own, lent);
            while (!plan.takesLists() && System.nanoTime() - start < PrefetchPolicy.TIME_SLICE.toNanos() && addMessage(framework)) {
                int last = messages.size() - 1;
                if (!shared.prepareNextMessage()) {
                    Objects.requireNonNull(others).putBack(messages.remove(last));
                    break;
                }
                call(List.of(messages.get(last)), own, lent);
            }
            shared.pushes().close(receipts(acked, messages.size()));
        } catch (Throwable failure) {
            // before the connection goes back to its pool
            stopWatching();
            throw failure;
        }
    }

    private boolean addMessage(Transactor.Sharing framework) {
        if (others == null || messages.size() >= plan.context().subscription().messagesPerTransaction()) {
            return false;
        }
        Leased another = others.another();
        if (another == null) {
            return false;
        }
        messages.add(another);
        if (!framework.admits(another.received().message())) {
            others.putBack(messages.remove(messages.size() - 1));
            return false;
        }
        return true;
    }

    private void stopWatching() {
        if (isolation != null) {
            isolation.stopWatching();
        }
    }

    private List<String> receipts(int from, int to) {
        return messages.subList(from, to).stream().map(one -> Objects.requireNonNull(one.receipt())).toList();
    }

    private void call(List<Leased> some, Connection own, Connection lent) throws Exception {
        stage = Stage.HANDLING;
        List<ReceivedMessage> received = some.stream().map(Leased::received).toList();
        Transaction transaction = new Transaction(lent, received.get(0).attempt());
        HandlerResult result;
        try {
            result = plan.context().call(received,
                () -> plan.handler().onMessages(received.stream().map(ReceivedMessage::message).toList(), transaction));
        } catch (Exception e) {
            // the exception may hide the cause: Hibernate's find returns null on a broken connection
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
            return !Failures.isAborted(e) && !Failures.isSessionTimeout(e) || Failures.isConflict(thrown);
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
        stopWatching();
        try {
            if (isolation != null && messages.size() > 1) {
                isolation.confirm();
            }
            stage = Stage.COMMITTING;
            SqlFunctions.allowCommit(Objects.requireNonNull(connection), commits);
            isEnded = true;
        } catch (SQLException e) {
            refusedEnd = e;
            throw e;
        }
    }
}
