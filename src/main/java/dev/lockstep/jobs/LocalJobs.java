package dev.lockstep.jobs;

import dev.lockstep.jobs.LocalJobsService.Reading;
import dev.lockstep.step.Cancellation;
import dev.lockstep.step.JobStatus;
import dev.lockstep.step.Jobs;
import jakarta.ejb.EJB;
import jakarta.enterprise.context.Dependent;
import org.jspecify.annotations.NullMarked;

/** {@link Jobs} for Java code in the same server. It is no EJB, so its exceptions do not mark the caller's transaction for rollback. */
@NullMarked
@Dependent
public class LocalJobs implements Jobs {
    @EJB
    private LocalJobsService service;

    @Override
    public JobStatus status(String queue, String transactionId) {
        return status(queue, "", transactionId);
    }

    @Override
    public JobStatus status(String queue, String partition, String transactionId) {
        return switch (service.readInCallersTransaction(queue, partition, transactionId)) {
            case Reading.Done done -> done.status();
            case Reading.Failed failed -> throw failed.exception();
            case Reading.NoConnection _ -> service.status(queue, partition, transactionId);
        };
    }

    @Override
    public Cancellation cancel(String queue, String transactionId) {
        return cancel(queue, "", transactionId);
    }

    @Override
    public Cancellation cancel(String queue, String partition, String transactionId) {
        return service.cancel(queue, partition, transactionId, new Removal.Cancel());
    }

    @Override
    public Cancellation abort(String queue, String transactionId) {
        return abort(queue, "", transactionId);
    }

    @Override
    public Cancellation abort(String queue, String partition, String transactionId) {
        return service.cancel(queue, partition, transactionId, Removal.Abort.now());
    }
}
