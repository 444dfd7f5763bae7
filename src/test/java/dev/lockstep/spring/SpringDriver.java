package dev.lockstep.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.zaxxer.hikari.HikariDataSource;
import dev.lockstep.client.LockstepClient;
import dev.lockstep.client.StepHandler.Delivery;
import dev.lockstep.client.Subscription;
import dev.lockstep.client.TransactionalHandler.Transaction;
import dev.lockstep.consumer.AdjustablePool;
import dev.lockstep.consumer.RemoteDriver;
import dev.lockstep.consumer.Trait;
import dev.lockstep.consumer.Variant;
import dev.lockstep.consumer.job.Job;
import dev.lockstep.consumer.job.JobContext;
import dev.lockstep.consumer.job.JobRow;
import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.queues.Queues;
import dev.lockstep.spring.internal.startup.ListenerDiscovery.Listener;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.Mode;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.PersistenceContext;
import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import javax.sql.DataSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.interceptor.DefaultTransactionAttribute;
import org.springframework.transaction.interceptor.TransactionInterceptor;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Spring listeners for the consumer suite. All variants share one application context. Its listeners do not start by themselves: each run
 * starts a copy of one on its own queue.
 */
public final class SpringDriver implements RemoteDriver, AutoCloseable {
    private final ConfigurableApplicationContext context = new Application().withJpa().with("lockstep.listener.auto-startup", false)
        .start(Managers.class, Jobs.class);

    @Override
    public List<Variant> variants() {
        Variant regular = Variant.of(Trait.SPRING, Trait.RESULTS, Trait.STOP_SIGNAL);
        Variant plain = regular.with(Trait.TRANSACTIONAL, Trait.CALLBACKS);
        Variant lists = plain.with(Trait.PREFETCH, Trait.LISTS);
        List<Variant> all = new ArrayList<>(Variant.onBothQueues(regular.with(Trait.PREFETCH),
            plain.with(Trait.PREFETCH, Trait.UNUSED_LIST_OPTION),
            plain.with(Trait.JPA), lists, lists.with(Trait.JPA), regular.with(Trait.TIMEOUT),
            plain.with(Trait.JPA, Trait.PREFETCH, Trait.TIMEOUT), lists.with(Trait.TIMEOUT)));
        all.addAll(Variant.onBothQueues(regular.with(Trait.PREFETCH, Trait.BATCH_ACKS, Trait.MESSAGES_PER_ACK)));
        return all;
    }

    /** The client's variants cover batched acks and both kinds of queue. So JPA runs on an ordered queue, and the rest on a work queue. */
    @Override
    public boolean isRepetition(Variant variant) {
        return variant.has(Trait.BATCH_ACKS) || variant.has(Trait.JPA) != variant.has(Trait.ORDERED);
    }

    @Override
    public AutoCloseable start(Variant variant, Settings settings) {
        return start(variant, settings, context.getBean(LockstepClient.class));
    }

    @Override
    public AutoCloseable start(Variant variant, Settings settings, LockstepClient through) {
        Listener declared = listener(!variant.has(Trait.TRANSACTIONAL) ? "regular"
            : (variant.has(Trait.JPA) ? "jpa" : "jdbc") + (variant.has(Trait.LISTS) ? "Lists" : ""));
        Subscription subscription = settings.subscription(variant).observer(declared.subscription().observer());
        return new Listener(declared.name(), subscription, declared.transactions(), declared.handler(), declared.interceptors(),
            variant.has(Trait.TIMEOUT) ? Optional.of(TIMEOUT) : Optional.empty()).start(through);
    }

    private Listener listener(String method) {
        List<?> all = (List<?>) ReflectionTestUtils.getField(context.getBean(LockstepListeners.class), "listeners");
        return all.stream().map(Listener.class::cast).filter(one -> one.name().endsWith("." + method)).findFirst().orElseThrow();
    }

    @Override
    public void stopAndInterrupt(AutoCloseable consumer) throws Exception {
        Thread.currentThread().interrupt();
        consumer.close();
        Thread.interrupted();
    }

    @Override
    public void connectionTimeout(Duration limit) {
        context.getBean(HikariDataSource.class).setConnectionTimeout(limit.toMillis());
    }

    @Override
    public void assertPoolIsIdle() {
        assertEquals(0, context.getBean(AdjustablePool.class).busyConnections(), "busy connections");
        assertEquals("", context.getBean(LockstepListeners.class).discovery().pool().turns().holders(), "holders of turns");
    }

    @Override
    public void close() {
        context.close();
    }

    @AutoConfigurationPackage(basePackageClasses = JobRow.class)
    static class Managers {
        @Bean
        AdjustablePool pool() {
            return new AdjustablePool();
        }

        @Bean
        PlatformTransactionManager jdbc(DataSource database) {
            return new JdbcTransactionManager(database);
        }

        @Bean
        PlatformTransactionManager jpa(EntityManagerFactory factory) {
            return new JpaTransactionManager(factory);
        }
    }

    static class Jobs {
        @Autowired
        private LockstepClient client;
        @Autowired
        private JdbcTemplate sql;
        @Autowired
        private PlatformTransactionManager jdbc;
        @Autowired
        private PlatformTransactionManager jpa;
        @PersistenceContext
        private EntityManager entities;

        @LockstepListener(queue = "unused-regular", mode = Mode.REGULAR)
        public HandlerResult regular(String text, Delivery delivery) throws Exception {
            return Job.run(text, new Call(delivery, client.queues(), sql, jdbc, Optional.empty()));
        }

        @LockstepListener(queue = "unused")
        @Transactional("jdbc")
        public HandlerResult jdbc(String text, Transaction transaction) throws Exception {
            return Job.run(text, new Call(transaction, client.queues(), sql, jdbc, Optional.empty()));
        }

        @LockstepListener(queue = "unused-lists", messagesPerTransaction = "16")
        @Transactional("jdbc")
        public HandlerResult jdbcLists(List<String> texts, Transaction transaction) throws Exception {
            return Job.runAll(texts, new Call(transaction, client.queues(), sql, jdbc, Optional.empty()));
        }

        @LockstepListener(queue = "unused-jpa")
        @Transactional("jpa")
        public HandlerResult jpa(String text, Transaction transaction) throws Exception {
            return Job.run(text, new Call(transaction, client.queues(), sql, jpa, Optional.of(entities)));
        }

        @LockstepListener(queue = "unused-jpa-lists", messagesPerTransaction = "16")
        @Transactional("jpa")
        public HandlerResult jpaLists(List<String> texts, Transaction transaction) throws Exception {
            return Job.runAll(texts, new Call(transaction, client.queues(), sql, jpa, Optional.of(entities)));
        }
    }

    record Call(Record context, Queues queues, JdbcTemplate sql, PlatformTransactionManager manager,
                Optional<EntityManager> entities) implements JobContext {
        @Override
        public boolean isStopRequested() {
            return context instanceof Delivery delivery ? delivery.isStopRequested() : ((Transaction) context).isStopRequested();
        }

        @Override
        public boolean isLeaseLost() {
            return ((Delivery) context).isLeaseLost();
        }

        @Override
        public int attempt() {
            if (context instanceof JmsListenerDriver.Attempt attempt) {
                return attempt.number();
            }
            return context instanceof Delivery delivery ? delivery.attempt() : ((Transaction) context).attempt();
        }

        @Override
        public boolean isTransactional() {
            return TransactionSynchronizationManager.isActualTransactionActive();
        }

        @Override
        public void withConnection(SqlWork work) {
            sql.execute((Connection connection) -> {
                work.run(connection);
                return null;
            });
        }

        @Override
        public void inOwnTransaction(SqlWork first, Callable<?> rest) throws Exception {
            Callable<?> both = () -> {
                withConnection(first);
                return rest.call();
            };
            ProxyFactory proxy = new ProxyFactory(both);
            // the default rules of @Transactional, which commit at a checked exception
            proxy.addAdvice(new TransactionInterceptor((TransactionManager) manager,
                (method, type) -> new DefaultTransactionAttribute(TransactionDefinition.PROPAGATION_REQUIRES_NEW)));
            ((Callable<?>) proxy.getProxy()).call();
        }

        @Override
        public void inNewTransaction(SqlWork work) {
            new TransactionTemplate(manager, new DefaultTransactionDefinition(TransactionDefinition.PROPAGATION_REQUIRES_NEW))
                .executeWithoutResult(status -> withConnection(work));
        }

        @Override
        public void synchronize(Runnable beforeCommit, Runnable afterCommit, Runnable afterRollback) {
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void beforeCommit(boolean readOnly) {
                    beforeCommit.run();
                }

                @Override
                public void afterCommit() {
                    afterCommit.run();
                }

                @Override
                public void afterCompletion(int status) {
                    if (status != STATUS_COMMITTED) {
                        afterRollback.run();
                    }
                }
            });
        }
    }
}
