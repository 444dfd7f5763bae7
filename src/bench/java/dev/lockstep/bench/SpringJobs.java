package dev.lockstep.bench;

import dev.lockstep.spring.Application;
import dev.lockstep.spring.LockstepListener;
import dev.lockstep.spring.LockstepTemplate;
import dev.lockstep.worker.spi.Message;
import dev.lockstep.worker.spi.QueueDefinition;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/** Jobs for a listener of Spring Boot. It runs in the benchmark's JVM, as db-scheduler does. */
final class SpringJobs extends HandlerJobs {
    @QueueDefinition(name = "${jobs}_next")
    record Listener(JdbcTemplate jdbc, LockstepTemplate lockstep) {
        @LockstepListener(queue = "${jobs}", concurrency = "" + AT_ONCE)
        void run(String payload, Message message) {
            jdbc.update("insert into " + message.queue() + " (job) values (?)", message.transactionId());
            lockstep.push(message.queue() + "_next", payload);
        }
    }

    private final ConfigurableApplicationContext application;

    /** With no partitions it is a work queue. */
    SpringJobs(Bench bench, String queue, int partitions, int perTransaction) {
        super(bench, queue, partitions);
        application = new Application("http://localhost:" + bench.httpPort(), bench.postgres()).with("jobs", queue)
            .with("lockstep.listener.messages-per-transaction", perTransaction)
            .with("spring.datasource.hikari.maximum-pool-size", AT_ONCE + 2).start(Listener.class);
    }

    @Override
    public void close() {
        application.close();
    }
}
