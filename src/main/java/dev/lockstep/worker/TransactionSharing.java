package dev.lockstep.worker;

import dev.lockstep.hold.AttachmentRepository;
import dev.lockstep.hold.HeldRepository.DatabaseSession;
import dev.lockstep.hold.SharedSessionRepository;
import dev.lockstep.hold.StatementWatch;
import dev.lockstep.hold.StoredCodeRepository;
import dev.lockstep.internal.RunAlone;
import dev.lockstep.internal.SharingGuard;
import dev.lockstep.platform.database.ConnectionActivity;
import dev.lockstep.platform.database.NewTransactionService;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.jta.ServerTransactions;
import dev.lockstep.platform.jta.SuspensionWatch;
import dev.lockstep.step.StepFailedException;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.Transaction;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the messages that share a transaction from affecting each other, for one handler. What a message leaves behind is cleaned up if
 * possible, and otherwise ends the transaction. A conflict that shows only in a later message rolls it back, and pauses sharing.
 */
@NullMarked
final class TransactionSharing {
    private static final System.Logger LOG = System.getLogger(TransactionSharing.class.getName());
    private static final Duration PAUSE = Duration.ofMinutes(1);
    private static final long LOCK_CHECK_INTERVAL = TimeUnit.SECONDS.toNanos(1);

    /** The beans that all handlers use. */
    record Services(ServerTransactions server, SharedSessionRepository sessions, StoredCodeRepository storedCode,
                    NewTransactionService otherTransaction, WorkerTransactionService transaction) {
    }

    private final String handler;
    private final Services services;
    private final Set<Shared> open = ConcurrentHashMap.newKeySet();
    private final Set<String> logged = ConcurrentHashMap.newKeySet();
    private volatile long pausedUntil = System.nanoTime();

    TransactionSharing(String handler, Services services) {
        this.handler = handler;
        this.services = services;
    }

    /** Ends a pause. */
    void resume() {
        pausedUntil = System.nanoTime();
    }

    /** Prepares the thread's transaction before its first message. Null if it cannot be shared. The caller must close the result. */
    @Nullable Shared begin(DatabaseSession session) {
        return System.nanoTime() - pausedUntil < 0 ? null : services.server().current().map(jta -> new Shared(jta, session)).orElse(null);
    }

    /** Checks the transactions that take long. A message may wait, on another connection, for a lock of an earlier one. */
    void checkLocks(Executor threads) {
        for (Shared shared : open) {
            if (System.nanoTime() - shared.checkedAt >= LOCK_CHECK_INTERVAL && shared.isChecking.compareAndSet(false, true)) {
                threads.execute(shared::disconnectIfBlocking);
            }
        }
    }

    private void logOnce(String reason) {
        if (logged.add(reason)) {
            LOG.log(System.Logger.Level.INFO, "Messages of the handler {0} do not share a transaction because of {1}", handler, reason);
        }
    }

    /** One transaction that may be shared. */
    final class Shared implements Synchronization {
        private final DatabaseSession session;
        private final AttachmentRepository attachments;
        private final SuspensionWatch suspensions;
        private final StatementWatch statements;
        private final SharingGuard guard;
        private final AtomicBoolean isChecking = new AtomicBoolean();
        /** The queues of the earlier messages' pushes, which are stored only at the commit. */
        private final Set<String> pendingQueues = new HashSet<>();
        private volatile long checkedAt = System.nanoTime();
        private volatile @Nullable String conflict;
        private boolean hasEnded;
        private boolean hasReset;
        /** The version of the stored code that a skipped reset has relied on. */
        private @Nullable String harmlessCode;

        private Shared(Transaction jta, DatabaseSession session) {
            this.session = session;
            services.transaction().register(this);
            services.transaction().observePushes(queue -> {
                if (pendingQueues.contains(queue)) {
                    giveUp("a step that would overtake the push of an earlier message");
                }
            });
            this.attachments = new AttachmentRepository(jta, this);
            this.suspensions = new SuspensionWatch(jta, () -> giveUp("a second transaction"));
            this.statements = new StatementWatch(new ConnectionActivity(session.driver()));
            statements.beginMessage();
            this.guard = SharingGuard.open(this::beforeSeparateCall);
        }

        /** The container would wrap a {@link RunAlone}, and log it as an error. */
        private void beforeSeparateCall() {
            if (suspensions.refusesUnreported()) {
                throw new StepFailedException(ErrorCode.CONFLICT.wireName(), RunAlone.REASON, false, false, null);
            }
        }

        StatementWatch statements() {
            return statements;
        }

        /** Flushes and clears the entities of a message. Returns whether another message may follow, and throws if the flush fails. */
        boolean endMessage() {
            Optional<String> obstacle = attachments.detach()
                .or(() -> suspensions.wasSuspended() ? Optional.of("a call outside the transaction") : Optional.empty());
            obstacle.ifPresent(TransactionSharing.this::logOnce);
            return obstacle.isEmpty() && conflict == null;
        }

        /** Does in the database what a commit of the previous message would have done. A failure becomes a {@link #conflict}. */
        void beginMessage(HandlerOutput previous) {
            watch();
            previous.pushes().forEach(push -> pendingQueues.add(push.queue()));
            try {
                if (suspensions.wasSuspended() || !attachments.isStillDetached()) {
                    giveUp("work at the end of a request");
                }
                boolean isPlain = statements.wasPlain() && !session.hasTemporarySchema();
                if (isPlain && harmlessCode == null) {
                    harmlessCode = services.storedCode().harmlessVersion();
                }
                services.sessions().checkDeferredConstraints();
                if (!isPlain || harmlessCode == null) {
                    resetSettings();
                }
                statements.beginMessage();
            } catch (RuntimeException e) {
                conflict = Disposition.text(e);
            }
        }

        private void resetSettings() {
            if (!services.sessions().resetSettings(session, !hasReset)) {
                giveUp("a role, a setting or a temporary table of the database session");
            }
            hasReset = true;
        }

        /** No further message follows. */
        void beginCommit() {
            suspensions.expectCommit();
            if (harmlessCode != null) {
                services.storedCode().confirmWithNext(harmlessCode);
            }
        }

        /** Why the transaction must roll back, so that its messages run one by one; null if it may commit. */
        @Nullable String conflict() {
            return conflict;
        }

        private synchronized void watch() {
            if (!hasEnded) {
                open.add(this);
            }
        }

        /** Does nothing and returns false during the first message, which behaves as if it were alone, and after the end. */
        private synchronized boolean giveUp(String reason) {
            if (!open.contains(this)) {
                return false;
            }
            conflict = reason;
            pausedUntil = System.nanoTime() + PAUSE.toNanos();
            logOnce(reason);
            return true;
        }

        private void disconnectIfBlocking() {
            try {
                if (services.otherTransaction().call(() -> services.sessions().isBlocking(session))) {
                    disconnect();
                }
            } catch (RuntimeException e) {
                LOG.log(System.Logger.Level.DEBUG, "the locks of a shared transaction were not checked", e);
            } finally {
                checkedAt = System.nanoTime();
                isChecking.set(false);
            }
        }

        private synchronized void disconnect() {
            if (giveUp("a lock that another connection waits for")) {
                session.disconnect();
            }
        }

        /** Called by the handler's thread once the application's code has run. May be repeated. */
        void close() {
            afterCompletion(Status.STATUS_UNKNOWN);
            guard.close();
            suspensions.close();
        }

        @Override
        public void beforeCompletion() {
            // the flush may still wait for a lock
        }

        /** Waits for a running {@link #disconnect}, so that the pool gives the connection to nobody else before. */
        @Override
        public synchronized void afterCompletion(int status) {
            hasEnded = true;
            open.remove(this);
        }
    }
}
