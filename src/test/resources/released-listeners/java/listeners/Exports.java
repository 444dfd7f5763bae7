package listeners;

import dev.lockstep.spring.LockstepListener;
import dev.lockstep.worker.spi.Mode;
import org.springframework.batch.core.BatchStatus;
import org.springframework.batch.core.Job;
import org.springframework.batch.core.JobParameters;
import org.springframework.batch.core.job.builder.JobBuilder;
import org.springframework.batch.core.launch.JobLauncher;
import org.springframework.batch.core.repository.JobRepository;
import org.springframework.batch.core.step.builder.StepBuilder;
import org.springframework.batch.item.support.AbstractItemCountingItemStreamItemReader;
import org.springframework.stereotype.Component;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.util.Assert;

/** Launches a Spring Batch job of five chunks, which goes on where an earlier attempt has failed. */
@Component
class Exports {
    private static final class Pages extends AbstractItemCountingItemStreamItemReader<Integer> {
        Pages() {
            setName("pages");
            setMaxItemCount(5);
        }

        @Override
        protected Integer doRead() {
            return getCurrentItemCount();
        }

        @Override
        protected void doOpen() {
        }

        @Override
        protected void doClose() {
        }
    }

    private final JobLauncher launcher;
    private final JobRepository repository;
    private final PlatformTransactionManager transactions;
    private final Journal journal;

    Exports(JobLauncher launcher, JobRepository repository, PlatformTransactionManager transactions, Journal journal) {
        this.launcher = launcher;
        this.repository = repository;
        this.transactions = transactions;
        this.journal = journal;
    }

    @LockstepListener(queue = "${run}-export", group = "g", mode = Mode.REGULAR, concurrency = "2", timeout = "${timeout:}")
    public void export(String job) throws Exception {
        Job batch = new JobBuilder(job, repository).start(new StepBuilder("pages", repository).<Integer, Integer>chunk(1, transactions)
            .reader(new Pages()).writer(chunk -> write(job, chunk.getItems().get(0))).build()).build();
        Journal.call(job, () -> {
            Assert.state(launcher.run(batch, new JobParameters()).getStatus() == BatchStatus.COMPLETED, "the export has failed");
            return job;
        });
    }

    private void write(String job, int page) throws InterruptedException {
        journal.write(job, page);
        if (page == 3) {
            journal.callSlowService(job);
        }
    }
}
