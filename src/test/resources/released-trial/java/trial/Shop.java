package trial;

import dev.lockstep.spring.LockstepTemplate;
import dev.lockstep.testkit.TestedLockstep;
import java.util.List;
import java.util.Map;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionalEventListener;

/** A Spring Boot application for a program. It prints the rows and the messages that each case has stored. */
final class Shop implements AutoCloseable {
    record Committed(Runnable listener) {
    }

    @EnableAutoConfiguration
    public static class Service {
        @Transactional
        public void required(Runnable body) {
            body.run();
        }

        @Transactional(propagation = Propagation.REQUIRES_NEW)
        public void requiresNew(Runnable body) {
            body.run();
        }

        @TransactionalEventListener
        public void on(Committed event) {
            event.listener().run();
        }
    }

    final ConfigurableApplicationContext app;
    final Service service;
    final JdbcTemplate jdbc;
    private WorkQueue queue;

    Shop(String... settings) {
        app = SpringApplication.run(Service.class, settings);
        service = app.getBean(Service.class);
        jdbc = app.getBean(JdbcTemplate.class);
        service.required(
            () -> jdbc.execute("create table if not exists trial_row (id bigserial, name text, defaults text, settings jsonb)"));
    }

    void insert(String name) {
        jdbc.update("insert into trial_row (name) values (?)", name);
    }

    void push(String name) {
        app.getBean(LockstepTemplate.class).push(queue.name, name);
    }

    /** Publishes an event whose listener runs after the commit. */
    void afterCommit(Runnable listener) {
        app.publishEvent(new Committed(listener));
    }

    /** Calls a transactional method that may fail. */
    void attempt(Runnable body) {
        try {
            service.required(body);
        } catch (RuntimeException e) {
            System.out.println("= caught " + e.getClass().getSimpleName());
        }
    }

    /** Runs a case in a transaction, with an empty table and a new queue. */
    void run(String title, Runnable body) {
        queue = new WorkQueue(Map.of());
        service.required(() -> jdbc.update("delete from trial_row"));
        service.required(body);
        List<String> rows = jdbc.queryForList("select name from trial_row order by id", String.class);
        List<String> messages = TestedLockstep.at(WorkQueue.SERVER).pushed(queue.name).stream().map(one -> one.payload().asText()).toList();
        System.out.println("= " + title + ": rows " + rows + ", messages " + messages);
    }

    @Override
    public void close() {
        try (app) {
            service.required(() -> jdbc.execute("drop table trial_row"));
        }
    }
}
