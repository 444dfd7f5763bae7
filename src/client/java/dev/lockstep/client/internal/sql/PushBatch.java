package dev.lockstep.client.internal.sql;

import dev.lockstep.client.internal.sql.SqlFunctions.PushCall;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Collects the pushes of a list, and sends them in one statement. The first push to each queue is sent at once, so a queue
 * that is missing, full or forbidden throws in the handler. If collected pushes fail, the transaction cannot commit, even if the handler
 * catches the exception. Its messages then run again one by one.
 */
@NullMarked
public final class PushBatch {
    /** Limits the memory, for handlers that push a lot. */
    private static final int MAX_PUSHES = 1000;
    private static final int MAX_CHARACTERS = 1 << 20;
    /** One query or change of rows. The text is not parsed: any other statement, or a false match below, only costs speed. */
    private static final Pattern PLAIN =
        Pattern.compile("\\s*+(?:select|insert|update|delete|merge|with)\\b[^;]*+;?\\s*", Pattern.CASE_INSENSITIVE);
    private static final Pattern MAY_AFFECT_PUSHES =
        Pattern.compile("set_config|pg_settings|\\b(?:push|ack|set_timer|cancel_timer)\"?\\s*\\(", Pattern.CASE_INSENSITIVE);

    private final SqlFunctions sql;
    private final Connection connection;
    private final TransactionPolicy policy;
    /** A handler may push from several threads, as the driver allows. */
    private final Lock lock = new ReentrantLock();
    private final Set<String> acceptingQueues = new HashSet<>();
    private final List<PushCall> pending = new ArrayList<>();
    private long characters;
    /** The session's count of intake rows after the last push of this class. */
    private long intakeRows;
    private boolean isClosed;
    private @Nullable SQLException failure;

    public PushBatch(SqlFunctions sql, Connection connection, TransactionPolicy policy) {
        this.sql = sql;
        this.connection = connection;
        this.policy = policy;
        this.isClosed = !policy.batchesPushes();
    }

    /** Divides pushes into statements, in their order. A push that is too large for any statement is alone in one. */
    static List<List<PushCall>> split(List<PushCall> pushes) {
        List<List<PushCall>> statements = new ArrayList<>();
        List<PushCall> last = List.of();
        long characters = 0;
        for (PushCall push : pushes) {
            if (last.isEmpty() || !fits(last.size(), characters, push)) {
                last = new ArrayList<>();
                statements.add(last);
                characters = 0;
            }
            last.add(push);
            characters += push.length();
        }
        return statements;
    }

    private static boolean fits(int pushes, long characters, PushCall next) {
        return pushes < MAX_PUSHES && characters + next.length() <= MAX_CHARACTERS;
    }

    /** Called before the handler's SQL. Pushes must not be moved behind a savepoint, a change of the role, or a push in SQL. */
    void before(String statement) throws SQLException {
        if (!PLAIN.matcher(statement).matches() || MAY_AFFECT_PUSHES.matcher(statement).find()) {
            close();
        }
    }

    /** Returns false if the caller must send the push itself. */
    boolean offer(String schema, PushCall push) throws SQLException {
        lock.lock();
        try {
            boolean accepts = !isClosed && schema.equals(sql.schema());
            if (accepts) {
                add(push);
            }
            return accepts;
        } finally {
            lock.unlock();
        }
    }

    private void add(PushCall push) throws SQLException {
        if (!push.isTimed() && acceptingQueues.contains(push.queue()) && fits(pending.size(), characters, push)) {
            characters += push.length();
            pending.add(push);
        } else {
            send();
            intakeRows = sql.pushAndCount(connection, push);
            acceptingQueues.add(push.queue());
        }
    }

    /** Sends the collected pushes, and accepts no more. */
    public void close() throws SQLException {
        lock.lock();
        try {
            isClosed = true;
            send();
        } finally {
            lock.unlock();
        }
    }

    private void send() throws SQLException {
        if (failure != null) {
            throw new SQLException("the pushes of the list have failed", failure);
        }
        if (pending.isEmpty()) {
            return;
        }
        try {
            if (sql.pushAll(connection, pending) != intakeRows + pending.size()) {
                policy.stopBatchingPushes();
                throw new SQLException("a push by a trigger or a function may have overtaken the handler's pushes");
            }
        } catch (SQLException e) {
            failure = e;
            throw e;
        }
        pending.clear();
        characters = 0;
    }
}
