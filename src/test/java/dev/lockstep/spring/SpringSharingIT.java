package dev.lockstep.spring;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.testing.TestDatabase;
import dev.lockstep.testing.TestQueue;
import dev.lockstep.till.Till;
import dev.lockstep.worker.spi.Message;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.PersistenceContext;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.hibernate.boot.spi.SessionFactoryOptions;
import org.hibernate.cache.cfg.spi.DomainDataRegionBuildingContext;
import org.hibernate.cache.cfg.spi.DomainDataRegionConfig;
import org.hibernate.cache.spi.support.DomainDataStorageAccess;
import org.hibernate.cache.spi.support.RegionFactoryTemplate;
import org.hibernate.cache.spi.support.StorageAccess;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

class SpringSharingIT extends OnSharedServer {
    /** A second-level cache that keeps each region in a map. */
    public static class MapCache extends RegionFactoryTemplate {
        private static final long serialVersionUID = 1;

        @Override
        protected DomainDataStorageAccess createDomainDataStorageAccess(DomainDataRegionConfig region,
                                                                        DomainDataRegionBuildingContext context) {
            return new MapStorage(new ConcurrentHashMap<>());
        }

        @Override
        protected StorageAccess createQueryResultsRegionStorageAccess(String region, SessionFactoryImplementor factory) {
            return new MapStorage(new ConcurrentHashMap<>());
        }

        @Override
        protected StorageAccess createTimestampsRegionStorageAccess(String region, SessionFactoryImplementor factory) {
            return new MapStorage(new ConcurrentHashMap<>());
        }

        @Override
        protected void prepareForUse(SessionFactoryOptions options, Map<String, Object> properties) {
        }

        @Override
        protected void releaseFromUse() {
        }
    }

    record MapStorage(Map<Object, Object> entries) implements DomainDataStorageAccess {
        @Override
        public Object getFromCache(Object key, SharedSessionContractImplementor session) {
            return entries.get(key);
        }

        @Override
        public void putIntoCache(Object key, Object value, SharedSessionContractImplementor session) {
            entries.put(key, value);
        }

        @Override
        public boolean contains(Object key) {
            return entries.containsKey(key);
        }

        @Override
        public void evictData() {
            entries.clear();
        }

        @Override
        public void evictData(Object key) {
            entries.remove(key);
        }

        @Override
        public void release() {
        }
    }

    @AutoConfigurationPackage(basePackageClasses = Till.class)
    static class Cashier {
        @PersistenceContext
        private EntityManager entities;

        @LockstepListener(queue = "${queue}", group = "g", messagesPerTransaction = "16")
        void handle(Message message) {
            Till.addCoin(entities, message.queue(), message.as(Boolean.class));
        }
    }

    /** Reads a setting in the callbacks that follow Lockstep's last statement. */
    static class LateReader implements TransactionExecutionListener {
        private final ThreadLocal<Message> last = new ThreadLocal<>();
        private final List<String> transactions = new CopyOnWriteArrayList<>();
        @Autowired
        private JdbcTemplate jdbc;

        @LockstepListener(id = "reader", queue = "${queue}", group = "g", messagesPerTransaction = "16")
        void handle(Message message) {
            last.set(message);
            if (message.as(String.class).equals("set")) {
                transactions.add(jdbc.queryForObject("select pg_current_xact_id()::text from till_set('till.coins')", String.class));
                return;
            }
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void beforeCompletion() {
                    readIn("synchronization");
                }
            });
        }

        @Override
        public void beforeCommit(TransactionExecution transaction) {
            readIn("listener");
        }

        private void readIn(String phase) {
            if (last.get() != null && last.get().as(String.class).equals(phase)) {
                jdbc.update("insert into till values (?, concat('0', current_setting('till.coins', true))::int)",
                    last.get().queue() + phase);
            }
        }
    }

    private final TestDatabase database = TestDatabase.ofTestServer();
    private final TestQueue queue = new TestQueue("retryLimit", 0);

    @SpringTest
    void aSecondLevelCacheLosesNoBulkUpdate() {
        database.execute(Till.TABLE + "; insert into till values (?)", queue.name());
        try (ConfigurableApplicationContext context = new Application().withJpa().with("queue", queue.name())
                .with("spring.jpa.properties.hibernate.cache.region.factory_class", MapCache.class.getName())
                .with("spring.jpa.properties.jakarta.persistence.sharedCache.mode", "ALL").start(Cashier.class)) {
            for (int round = 0; round < 10; round++) {
                handle(List.of(false));
                assertTrue(context.getBean(EntityManagerFactory.class).getCache().contains(Till.class, queue.name()));
                handle(List.of(true, false));
            }
        }
        assertEquals(30, database.number("select coins from till where name = ?", queue.name()));
    }

    @SpringTest
    void theLastCallbacksSeeNoSettingOfAnEarlierMessage() {
        database.execute(Till.TABLE + "; create function till_set(key text) returns text return set_config(key, '7', true)");
        try (ConfigurableApplicationContext context = new Application().using("TransactionManagerCustomization").with("queue", queue.name())
                .start(LateReader.class)) {
            List<String> transactions = context.getBean(LateReader.class).transactions;
            for (String phase : List.of("synchronization", "listener")) {
                context.getBean(LockstepListeners.class).stop("reader");
                context.getBean(LockstepListeners.class).start("reader");
                transactions.clear();
                await().until(() -> {
                    handle(Collections.nCopies(8, "set"));
                    return Set.copyOf(transactions).size() < transactions.size();
                });
                handle(List.of("set", "set", phase));
            }
        } finally {
            database.execute("drop function till_set");
        }
        assertEquals(List.of("0", "0"), database.texts("select coins from till where name like ?", queue.name() + "%"));
    }

    private void handle(List<?> payloads) {
        queue.pushAll(payloads);
        await().until(() -> queue.depth("g") == 0);
    }
}
