package listeners;

import dev.lockstep.spring.LockstepListener;
import dev.lockstep.worker.spi.Mode;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Imports 20 items in a transaction each, logs failures, and leaves its loop when it is interrupted. */
@Component
class Imports {
    @Component
    static class Items {
        private final Journal journal;

        Items(Journal journal) {
            this.journal = journal;
        }

        @Transactional(rollbackFor = Exception.class)
        public void store(String job, int item) throws InterruptedException {
            journal.write(job, item);
            journal.callSlowService(job);
        }
    }

    private final Items items;

    Imports(Items items) {
        this.items = items;
    }

    @LockstepListener(queue = "${run}-import", group = "g", mode = Mode.REGULAR, concurrency = "2", timeout = "${timeout:}")
    public void importAll(String job) throws Exception {
        Journal.call(job, () -> {
            for (int item = 1; item <= 20 && !Thread.currentThread().isInterrupted(); item++) {
                try {
                    items.store(job, item);
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                } catch (RuntimeException e) {
                    System.out.println("The item " + item + " has failed: " + e);
                }
            }
            return job;
        });
    }
}
