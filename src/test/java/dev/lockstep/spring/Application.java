package dev.lockstep.spring;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.testing.TestDatabase;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.annotation.Configurations;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.ClassUtils;

/**
 * A Spring Boot application on the shared server. Its auto-configurations are listed, because the tests' class path would bring many. They
 * go by the beginning of their simple names, because Spring Boot 4 has moved them.
 */
public final class Application {
    static final String SERVER = "http://localhost:" + Integer.getInteger("test.http.port");

    static {
        // it would change the logging of the whole JVM
        System.setProperty(LoggingSystem.SYSTEM_PROPERTY, LoggingSystem.NONE);
    }

    private final Map<String, Object> properties = new HashMap<>();
    private final List<String> automatic = new ArrayList<>(List.of("Lockstep", "EmbeddedLockstep", "DataSource",
        "DataSourceTransactionManager", "JdbcTemplate", "Transaction", "Aop", "Lifecycle"));
    private final List<ApplicationContextInitializer<?>> initializers = new ArrayList<>();

    Application() {
        this(SERVER, TestDatabase.ofTestServer());
    }

    /** On another server. */
    public Application(String server, TestDatabase database) {
        properties.putAll(Map.of("lockstep.url", server, "spring.datasource.url", database.url(), "spring.datasource.username", "postgres",
            "spring.datasource.password", database.password(), "spring.datasource.hikari.minimum-idle", 0));
    }

    /** With no property at all. */
    static Application unconfigured() {
        Application application = new Application();
        application.properties.clear();
        return application;
    }

    public Application with(String property, Object value) {
        properties.put(property, value);
        return this;
    }

    Application without(String property) {
        properties.remove(property);
        return this;
    }

    Application using(String... autoConfigurations) {
        automatic.addAll(List.of(autoConfigurations));
        return this;
    }

    Application initializedBy(ApplicationContextInitializer<?> initializer) {
        initializers.add(initializer);
        return this;
    }

    Application withoutDatabase() {
        automatic.removeIf(name -> name.startsWith("DataSource"));
        return this;
    }

    /** With the entity {@link Row}, and a pool without autocommit. */
    public Application withJpa() {
        return using("HibernateJpa").with("spring.datasource.hikari.auto-commit", false)
            .with("spring.jpa.properties.hibernate.xml_mapping_enabled", false)
            .with("spring.jpa.properties.jakarta.persistence.validation.mode", "none");
    }

    /** With a {@code JmsTemplate} and {@code @JmsListener}s that join transactions. */
    public Application withJms() {
        return using("LockstepJms", "Jms").with("lockstep.jms.transactional", true);
    }

    public ConfigurableApplicationContext start(Class<?>... beans) {
        Class<?>[] chosen = ImportCandidates.load(AutoConfiguration.class, null).getCandidates().stream()
            .filter(name -> automatic.contains(ClassUtils.getShortName(name).replace("AutoConfiguration", "")))
            .map(name -> ClassUtils.resolveClassName(name, null)).toArray(Class<?>[]::new);
        return new SpringApplicationBuilder(beans).sources(Configurations.getClasses(AutoConfigurations.of(chosen))).properties(properties)
            .initializers(initializers.toArray(ApplicationContextInitializer<?>[]::new))
            .web(WebApplicationType.NONE).bannerMode(Banner.Mode.OFF).logStartupInfo(false).registerShutdownHook(false).run();
    }

    void assertRefused(String text, Class<?>... beans) {
        assertSays(text, assertThrows(RuntimeException.class, () -> start(beans).close()));
    }

    static void assertSays(String text, Throwable failure) {
        String messages = Stream.iterate(failure, Objects::nonNull, Throwable::getCause).toList().toString();
        assertTrue(messages.contains(text), messages);
    }

    /** Pushes in a transaction of its own. */
    static void push(ConfigurableApplicationContext context, String queue, Object payload) {
        context.getBean(TransactionTemplate.class)
            .executeWithoutResult(status -> context.getBean(LockstepTemplate.class).push(queue, payload));
    }
}
