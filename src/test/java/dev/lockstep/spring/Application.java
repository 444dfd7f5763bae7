package dev.lockstep.spring;

import dev.lockstep.testing.TestDatabase;
import java.util.HashMap;
import java.util.Map;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.autoconfigure.context.LifecycleAutoConfiguration;
import org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration;
import org.springframework.boot.autoconfigure.jdbc.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.autoconfigure.jdbc.JdbcTemplateAutoConfiguration;
import org.springframework.boot.autoconfigure.transaction.TransactionAutoConfiguration;
import org.springframework.boot.context.annotation.Configurations;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.MapPropertySource;

/** A Spring Boot application on the shared server. Its auto-configurations are listed, because the tests' class path would bring many. */
public final class Application {
    static final String SERVER = "http://localhost:" + Integer.getInteger("test.http.port");

    private final Map<String, Object> properties = new HashMap<>();
    private AutoConfigurations automatic = AutoConfigurations.of(LockstepAutoConfiguration.class, DataSourceAutoConfiguration.class,
        DataSourceTransactionManagerAutoConfiguration.class, JdbcTemplateAutoConfiguration.class, TransactionAutoConfiguration.class,
        AopAutoConfiguration.class, LifecycleAutoConfiguration.class);

    Application() {
        this(SERVER, TestDatabase.ofTestServer());
    }

    /** On another server. */
    public Application(String server, TestDatabase database) {
        properties.putAll(Map.of("lockstep.url", server, "spring.datasource.url", database.url(), "spring.datasource.username", "postgres",
            "spring.datasource.password", database.password(), "spring.datasource.hikari.minimum-idle", 0));
    }

    public Application with(String property, Object value) {
        properties.put(property, value);
        return this;
    }

    Application with(Class<?>... autoConfigurations) {
        automatic = AutoConfigurations.of(Configurations.getClasses(automatic, AutoConfigurations.of(autoConfigurations)));
        return this;
    }

    public AnnotationConfigApplicationContext start(Class<?>... beans) {
        AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
        context.getEnvironment().getPropertySources().addFirst(new MapPropertySource("test", properties));
        context.register(beans);
        context.register(Configurations.getClasses(automatic));
        context.refresh();
        return context;
    }
}
