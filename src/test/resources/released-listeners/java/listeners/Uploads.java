package listeners;

import dev.lockstep.spring.LockstepListener;
import dev.lockstep.worker.spi.Mode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.event.TransactionalEventListener;

/** Stores a file, and deletes it if the transaction rolls back. */
@Component
class Uploads {
    record Stored(String job, Path file) {
    }

    private final ApplicationEventPublisher events;
    private final Journal journal;

    Uploads(ApplicationEventPublisher events, Journal journal) {
        this.events = events;
        this.journal = journal;
    }

    @LockstepListener(queue = "${run}-upload", group = "g", mode = Mode.REGULAR, concurrency = "2", timeout = "${timeout:}")
    @Transactional(rollbackFor = Exception.class)
    public void upload(String job) throws Exception {
        Journal.call(job, () -> {
            events.publishEvent(new Stored(job, Files.createFile(Path.of(job))));
            journal.write(job, "stored");
            journal.callSlowService(job);
            return job;
        });
    }

    @LockstepListener(queue = "${run}-ackedUpload", group = "g", concurrency = "2", timeout = "${timeout:}")
    public void uploadWithTheAck(String job) throws Exception {
        upload(job);
    }

    @TransactionalEventListener(phase = TransactionPhase.AFTER_ROLLBACK)
    public void delete(Stored stored) throws IOException {
        Files.delete(stored.file());
        Journal.say(stored.job(), Thread.currentThread().isInterrupted() ? "deleted with the interrupt flag" : "deleted");
    }
}
