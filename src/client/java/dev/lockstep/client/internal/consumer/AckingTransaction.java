package dev.lockstep.client.internal.consumer;

import dev.lockstep.client.TransactionalHandler.Transaction;
import dev.lockstep.client.TransactionalListHandler;
import dev.lockstep.client.Transactor;
import dev.lockstep.client.internal.CallMdc;
import dev.lockstep.client.internal.consumer.Assignment.Turn;
import dev.lockstep.client.internal.sql.LentConnection;
import dev.lockstep.client.internal.sql.PushBatch;
import dev.lockstep.client.internal.sql.SqlFunctions;
import dev.lockstep.client.internal.sql.TransactionPolicy;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.Message;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** One call of a handler in its transaction. The ack comes first, so the handler never runs for a message that is lost or settled. */
@NullMarked
public final class AckingTransaction implements Transactor.Work, Transactor.Ending {
    /** What all transactions of a consumer have in common. A handler for one message gets lists of one. */
    public record Plan(ConsumerContext context, SqlFunctions sql, Transactor transactions, TransactionalListHandler handler,
                TransactionPolicy policy) {
    }

    private final Plan plan;
    private final Assignment assignment;
    private final CallMdc mdc;
    private final Consumer<Attempt> afterTimeout;
    private final TransactionProgress progress;
    private List<Leased> messages;
    private boolean mayTakeMore;
    private RunningCall call;
    private @Nullable Connection connection;
    private boolean isCommitAllowed;
    private @Nullable SQLException refusedCommit;

    /** @param afterTimeout runs on the thread that takes the assignment over */
    AckingTransaction(Plan plan, Assignment assignment, Turn turn, CallMdc mdc, Consumer<Attempt> afterTimeout) {
        this.plan = plan;
        this.assignment = assignment;
        this.mdc = mdc;
        this.afterTimeout = afterTimeout;
        this.progress = new TransactionProgress(plan.policy());
        this.messages = List.of(turn.message());
        this.mayTakeMore = turn.mayBeginList();
        this.call = beginCall();
    }

    private RunningCall beginCall() {
        return assignment.beginCall(messages, timeout -> afterTimeout.accept(progress.outcomeOfTimeout(messages, timeout)));
    }

    /** The transactor begins the transaction, calls {@link #begin} and {@link #allowCommit}, and commits. */
    Attempt execute() {
        try {
            plan.transactions().transact(this);
            if (!isCommitAllowed) {
                throw refusedCommit != null ? refusedCommit
                    : new IllegalStateException("the Transactor has returned, although its work was not finished");
            }
            return new Attempt.Committed(messages);
        } catch (Throwable failure) {
            return call.finish() ? progress.outcomeOf(messages, failure) : new Attempt.Abandoned();
        } finally {
            call.close();
        }
    }

    @Override
    public Transactor.Ending begin(Connection own, Transactor.Sharing framework) throws Exception {
        prepare(own);
        try {
            if (mayTakeMore) {
                messages = assignment.listFrom(messages.getFirst(), framework::admits);
                mayTakeMore = false;
            }
            ack(own);
            if (messages.size() == 1) {
                callHandler(own, LentConnection.of(own, null));
            } else {
                callWithJointPushes(own, framework);
            }
            progress.handled(own);
            return this;
        } catch (Throwable failure) {
            call.detach();
            throw failure;
        }
    }

    /** A transactor may run the work again, also after its commit has failed. */
    private void prepare(Connection own) throws InterruptedException {
        if (call.isFinished()) {
            call.close();
            call = beginCall();
        }
        call.attach(own);
        connection = own;
        isCommitAllowed = false;
        progress.acking();
    }

    private void ack(Connection own) throws SQLException {
        plan.sql().ackAndGuard(own, messages.stream().map(one -> one.delivery().receipt()).toList());
        plan.policy().noteAck(own);
        progress.handling();
    }

    private void callWithJointPushes(Connection own, Transactor.Sharing framework) throws Exception {
        PushBatch pushes = new PushBatch(plan.sql(), own, plan.policy());
        Connection lent = LentConnection.of(own, pushes);
        if (!framework.routeThrough(lent)) {
            // a rollback to a savepoint could go unnoticed, and its pushes would still be sent
            pushes.close();
        }
        callHandler(own, lent);
        pushes.close();
    }

    private void callHandler(Connection own, Connection lent) throws Exception {
        Transaction transaction = new Transaction(lent, messages.getFirst().received().attempt(), call.signal()::isStopRequested);
        List<Message> list = messages.stream().map(one -> one.received().message()).toList();
        HandlerResult result;
        try {
            result = call.run(messages, mdc, () -> plan.handler().onMessages(list, transaction));
        } catch (Exception e) {
            progress.handlerFailed(own, e);
            throw e;
        }
        if (result == null || result.kind() != HandlerResult.Kind.COMPLETED) {
            throw new TransactionProgress.NotCompleted(result);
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

    /** Until here the guard in the database rejects any commit. So the work of an abandoned call cannot commit, whoever tries. */
    private void end(boolean commits) throws SQLException {
        try {
            if (!call.finish()) {
                throw new SQLException(RunningCall.INTERRUPTED, "57014");
            }
            progress.committing();
            SqlFunctions.allowCommit(Objects.requireNonNull(connection), commits);
            isCommitAllowed = true;
        } catch (SQLException e) {
            refusedCommit = e;
            throw e;
        }
    }

    @Override
    public void afterCompletion() {
        call.detach();
    }

    @Override
    public void run(Connection own) throws Exception {
        begin(own).allowCommit();
    }

    @Override
    public Transactor.Ending begin(Connection own) throws Exception {
        return begin(own, new Transactor.Sharing() { });
    }

    @Override
    public Optional<Message> firstMessage() {
        return Optional.of(messages.getFirst().received().message());
    }

    @Override
    public void rejectFirstMessage() {
        progress.handling();
    }

    @Override
    public boolean mayRepeatAfter(Throwable failure) {
        return messages.size() == 1 && !plan.context().isClosing() && !call.isAbandoned() && progress.allowRepetition(failure);
    }
}
