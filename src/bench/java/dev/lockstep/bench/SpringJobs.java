package dev.lockstep.bench;

import dev.lockstep.spring.Application;
import dev.lockstep.spring.LockstepListener;
import dev.lockstep.spring.LockstepTemplate;
import dev.lockstep.worker.spi.Message;
import dev.lockstep.worker.spi.QueueDefinition;
import jakarta.jms.JMSException;
import jakarta.jms.Queue;
import jakarta.jms.TextMessage;
import java.util.List;
import java.util.function.Function;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.core.JmsTemplate;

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

    @QueueDefinition(name = "${jobs}_next")
    record ListListener(JdbcTemplate jdbc, LockstepTemplate lockstep) {
        @LockstepListener(queue = "${jobs}", concurrency = "" + AT_ONCE, messagesPerTransaction = "${jobs-per-list}")
        void run(List<Message> messages) {
            for (Message message : messages) {
                jdbc.update("insert into " + message.queue() + " (job) values (?)", message.transactionId());
                lockstep.push(message.queue() + "_next", message.as(String.class));
            }
        }
    }

    @QueueDefinition(name = "${jobs}_next")
    record JmsJobListener(JdbcTemplate jdbc, JmsTemplate jms) {
        @JmsListener(destination = "${jobs}", concurrency = AT_ONCE + "-" + AT_ONCE)
        void run(TextMessage message) throws JMSException {
            String queue = ((Queue) message.getJMSDestination()).getQueueName();
            jdbc.update("insert into " + queue + " (job) values (?)", message.getJMSMessageID());
            jms.convertAndSend(queue + "_next", message.getText());
        }
    }

    private final ConfigurableApplicationContext application;

    private SpringJobs(Bench bench, String queue, Function<Application, ConfigurableApplicationContext> start) {
        super(bench, queue, 0);
        application = start.apply(bench.spring().with("jobs", queue));
    }

    static SpringJobs single(Bench bench, String queue) {
        return new SpringJobs(bench, queue, application -> application.start(Listener.class));
    }

    static SpringJobs withJms(Bench bench, String queue) {
        return new SpringJobs(bench, queue, application -> application.withJms().start(JmsJobListener.class));
    }

    static SpringJobs lists(Bench bench, String queue, int perList) {
        return new SpringJobs(bench, queue, application -> application.with("jobs-per-list", perList).start(ListListener.class));
    }

    @Override
    public void close() {
        application.close();
    }
}
