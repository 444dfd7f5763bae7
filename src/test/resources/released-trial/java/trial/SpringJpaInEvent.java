package trial;

import jakarta.persistence.AttributeConverter;
import jakarta.persistence.Convert;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import org.hibernate.annotations.JdbcTypeCode;
import org.hibernate.type.SqlTypes;
import org.springframework.orm.jpa.SharedEntityManagerCreator;

/** With Spring Boot's defaults for JPA, an event listener calls a method that pushes, and that leaves no change unwritten. */
public final class SpringJpaInEvent {
    public static class Settings {
        public String theme = "dark";
    }

    public static class AsText implements AttributeConverter<Settings, String> {
        @Override
        public String convertToDatabaseColumn(Settings settings) {
            return settings.theme;
        }

        @Override
        public Settings convertToEntityAttribute(String theme) {
            Settings settings = new Settings();
            settings.theme = theme;
            return settings;
        }
    }

    /** Its settings have no {@code equals}, and their class also has a converter. Hibernate then finds even the same instance dirty. */
    @Entity(name = "Customer")
    @Table(name = "trial_row")
    public static class Customer {
        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        Long id;
        String name = "customer";
        @Convert(converter = AsText.class)
        Settings defaults = new Settings();
        @JdbcTypeCode(SqlTypes.JSON)
        Settings settings = new Settings();
    }

    public static void main(String[] args) {
        try (Shop shop = new Shop()) {
            EntityManager entities = SharedEntityManagerCreator.createSharedEntityManager(shop.app.getBean(EntityManagerFactory.class));
            shop.run("an unchanged JSON attribute", () -> {
                entities.persist(new Customer());
                shop.afterCommit(() -> shop.service.required(() -> {
                    shop.insert("welcome");
                    shop.push("welcome");
                }));
            });
            shop.run("another listener has stored the change", () -> {
                Purchase purchase = new Purchase();
                entities.persist(purchase);
                shop.afterCommit(() -> shop.service.requiresNew(() -> {
                    purchase.name = "confirmed";
                    entities.merge(purchase);
                }));
                shop.afterCommit(() -> shop.service.required(() -> shop.push("confirmed")));
            });
            shop.run("an optional mail fails", () -> shop.afterCommit(() -> shop.service.required(() -> {
                shop.insert("invoice");
                shop.push("invoice");
                shop.attempt(() -> {
                    throw new IllegalStateException("no mail server");
                });
            })));
        }
    }
}
