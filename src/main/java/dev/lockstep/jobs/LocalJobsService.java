package dev.lockstep.jobs;

import dev.lockstep.platform.cell.Cell;
import dev.lockstep.platform.contention.LockWaits;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.step.Cancellation;
import dev.lockstep.step.JobStatus;
import dev.lockstep.step.Jobs;
import dev.lockstep.transaction.StepFailures;
import jakarta.ejb.ConcurrencyManagement;
import jakarta.ejb.ConcurrencyManagementType;
import jakarta.ejb.Local;
import jakarta.ejb.Singleton;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** {@link Jobs} for Java code in the same server. A singleton, because calls that wait would use up a pool of instances. */
@NullMarked
@Singleton(name = "Jobs")
@Local(Jobs.class)
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class LocalJobsService implements Jobs {
    @Inject
    private JobCalls jobs;
    @Inject
    private LockWaits lockWaits;

    @Override
    public JobStatus status(String queue, String transactionId) {
        return status(queue, "", transactionId);
    }

    @Override
    public JobStatus status(String queue, String partition, String transactionId) {
        return call(queue, partition, transactionId, name -> jobs.status(name).toStatus());
    }

    @Override
    public Cancellation cancel(String queue, String transactionId) {
        return cancel(queue, "", transactionId);
    }

    @Override
    public Cancellation cancel(String queue, String partition, String transactionId) {
        return call(queue, partition, transactionId, name -> jobs.cancel(name, new Removal.Cancel(), null).toCancellation());
    }

    @Override
    public Cancellation abort(String queue, String transactionId) {
        return abort(queue, "", transactionId);
    }

    @Override
    public Cancellation abort(String queue, String partition, String transactionId) {
        return call(queue, partition, transactionId, name -> jobs.cancel(name, Removal.Abort.now(), null).toCancellation());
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
