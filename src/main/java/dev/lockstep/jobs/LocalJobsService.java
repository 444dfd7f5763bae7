package dev.lockstep.jobs;

import dev.lockstep.platform.cell.Cell;
import dev.lockstep.platform.contention.LockWaits;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.step.Cancellation;
import dev.lockstep.step.JobStatus;
import dev.lockstep.transaction.DataSourceCheck;
import dev.lockstep.transaction.StepFailures;
import jakarta.annotation.Resource;
import jakarta.ejb.ConcurrencyManagement;
import jakarta.ejb.ConcurrencyManagementType;
import jakarta.ejb.Singleton;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import jakarta.transaction.Status;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** Runs the calls of {@link LocalJobs} in Lockstep's context. A singleton, because calls that wait would use up a pool of instances. */
@NullMarked
@Singleton
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class LocalJobsService {
    @Inject
    private JobCalls jobs;
    @Inject
    private LockWaits lockWaits;
    @Inject
    private DataSourceCheck dataSources;
    @Resource(lookup = "java:comp/TransactionSynchronizationRegistry")
    private TransactionSynchronizationRegistry transaction;

    /** The outcome of a read in the caller's transaction. */
    public sealed interface Reading {
        record Done(JobStatus status) implements Reading {
        }

        record Failed(RuntimeException exception) implements Reading {
        }

        /** The caller has none to read on. Its transaction must not get one, because it may be meant for another data source. */
        record NoConnection() implements Reading {
        }
    }

    @TransactionAttribute(TransactionAttributeType.SUPPORTS)
    public Reading readInCallersTransaction(String queue, String partition, String transactionId) {
        try {
            if (transaction.getTransactionStatus() != Status.STATUS_ACTIVE || !dataSources.mayHoldConnection()) {
                return new Reading.NoConnection();
            }
            JobName name = JobName.of(Caller.DEFAULT_TENANT, queue, partition, transactionId);
            return new Reading.Done(Cell.first().call(() -> jobs.statusInCallersTransaction(name)).toStatus());
        } catch (RuntimeException e) {
            return new Reading.Failed(StepFailures.ofJoined(e));
        }
    }

    public JobStatus status(String queue, String partition, String transactionId) {
        return call(queue, partition, transactionId, name -> jobs.status(name).toStatus());
    }

    public Cancellation cancel(String queue, String partition, String transactionId, Removal removal) {
        return call(queue, partition, transactionId, name -> jobs.cancel(name, removal, null).toCancellation());
    }

    private <T> T call(String queue, String partition, String transactionId, Function<JobName, T> work) {
        try {
            JobName name = JobName.of(Caller.DEFAULT_TENANT, queue, partition, transactionId);
            return lockWaits.inCallersThread(() -> Cell.first().call(() -> work.apply(name)));
        } catch (RuntimeException e) {
            throw StepFailures.failure(e);
        }
    }
}
