package trial;

import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.event.service.spi.EventListenerRegistry;
import org.hibernate.event.spi.EventType;
import org.hibernate.event.spi.PostCommitInsertEventListener;
import org.hibernate.event.spi.PostInsertEvent;
import org.hibernate.persister.entity.EntityPersister;
import org.springframework.orm.jpa.SharedEntityManagerCreator;

/** On a pool without autocommit, a listener pushes after Hibernate's commit, and before Spring has learned of it. */
public final class SpringHibernatePostCommit {
    record Indexer(Shop shop) implements PostCommitInsertEventListener {
        @Override
        public void onPostInsert(PostInsertEvent event) {
            shop.push("index");
        }

        @Override
        public void onPostInsertCommitFailed(PostInsertEvent event) {
        }

        @Override
        public boolean requiresPostCommitHandling(EntityPersister persister) {
            return true;
        }
    }

    public static void main(String[] args) {
        try (Shop shop = new Shop("--spring.datasource.hikari.auto-commit=false")) {
            EntityManagerFactory factory = shop.app.getBean(EntityManagerFactory.class);
            factory.unwrap(SessionFactoryImplementor.class).getServiceRegistry().getService(EventListenerRegistry.class)
                .appendListeners(EventType.POST_COMMIT_INSERT, new Indexer(shop));
            EntityManager entities = SharedEntityManagerCreator.createSharedEntityManager(factory);
            shop.run("the only push", () -> entities.persist(new Purchase()));
            shop.run("after another push", () -> {
                entities.persist(new Purchase());
                shop.push("purchase");
            });
        }
    }
}
