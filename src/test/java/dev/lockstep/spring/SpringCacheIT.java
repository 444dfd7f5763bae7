package dev.lockstep.spring;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.testing.TestDatabase;
import dev.lockstep.testing.TestQueue;
import dev.lockstep.testing.relay.AimedCommit;
import dev.lockstep.testing.relay.CommitRelay;
import dev.lockstep.testing.relay.Fate;
import dev.lockstep.till.Till;
import dev.lockstep.worker.spi.Message;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.PersistenceContext;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.hibernate.boot.spi.SessionFactoryOptions;
import org.hibernate.cache.cfg.spi.DomainDataRegionBuildingContext;
import org.hibernate.cache.cfg.spi.DomainDataRegionConfig;
import org.hibernate.cache.spi.support.DomainDataStorageAccess;
import org.hibernate.cache.spi.support.RegionFactoryTemplate;
import org.hibernate.cache.spi.support.StorageAccess;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.junit.jupiter.api.Tag;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.context.ConfigurableApplicationContext;

class SpringCacheIT extends OnSharedServer {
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

    private final TestDatabase database = TestDatabase.ofTestServer();
    private final TestQueue queue = new TestQueue("retryLimit", 0);

    @SpringTest
    void aSecondLevelCacheLosesNoBulkUpdate() {
        database.execute(Till.TABLE + "; insert into till values (?)", queue.name());
        try (ConfigurableApplicationContext context = withCache().start(Cashier.class)) {
            for (int round = 0; round < 10; round++) {
                handle(List.of(false));
                assertTrue(context.getBean(EntityManagerFactory.class).getCache().contains(Till.class, queue.name()));
                handle(List.of(true, false));
            }
        }
        assertEquals(30, database.number("select coins from till where name = ?", queue.name()));
    }

    @SpringTest
    @Tag("release")
    void aSecondLevelCacheAgreesWithTheDatabaseAfterACommitWithoutAnAnswer() throws Exception {
        database.execute(Till.TABLE + "; insert into till values (?)", queue.name());
        try (CommitRelay relay = CommitRelay.to(database.port());
             ConfigurableApplicationContext context = withCache()
                 .with("spring.datasource.url", database.url().replace(":" + database.port(), ":" + relay.port())).start(Cashier.class)) {
            handle(List.of(false));
            for (Fate fate : List.of(Fate.LOST, Fate.ANSWER_LOST)) {
                try (AimedCommit commit = relay.aim(fate, "update till")) {
                    handle(List.of(false));
                    commit.awaitCaught();
                }
                handle(List.of(false));
            }
        }
        assertEquals(5, database.number("select coins from till where name = ?", queue.name()));
    }

    private Application withCache() {
        return new Application().withJpa().with("queue", queue.name())
            .with("spring.jpa.properties.hibernate.cache.region.factory_class", MapCache.class.getName())
            .with("spring.jpa.properties.jakarta.persistence.sharedCache.mode", "ALL");
    }

    private void handle(List<?> payloads) {
        queue.pushAll(payloads);
        await().until(() -> queue.depth("g") == 0);
    }
}
