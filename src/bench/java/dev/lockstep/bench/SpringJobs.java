package dev.lockstep.bench;

import dev.lockstep.spring.Application;
import dev.lockstep.spring.LockstepListener;
import dev.lockstep.spring.LockstepTemplate;
import dev.lockstep.worker.spi.Message;
import dev.lockstep.worker.spi.QueueDefinition;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/** The jobs of a work queue for a listener of Spring Boot. It runs in the benchmark's JVM, as db-scheduler does. */
final class SpringJobs extends HandlerJobs {
    private static final String QUEUE = "jobs_spring";

    @QueueDefinition(name = QUEUE + "_next")
    record Listener(JdbcTemplate jdbc, LockstepTemplate lockstep) {
        @LockstepListener(queue = QUEUE, concurrency = "" + AT_ONCE)
        void run(String payload, Message message) {
            jdbc.update("insert into " + QUEUE + " (job) values (?)", message.transactionId());
            lockstep.push(QUEUE + "_next", payload);
        }
    }

    private final ConfigurableApplicationContext application;

    SpringJobs(Bench bench) {
        super(bench, QUEUE, 0);
        application = new Application("http://localhost:" + bench.httpPort(), bench.postgres())
            .with("spring.datasource.hikari.maximum-pool-size", AT_ONCE + 2).start(Listener.class);
    }

    @Override
    public void close() {
        application.close();
    }
}
