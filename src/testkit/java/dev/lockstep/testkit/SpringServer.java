package dev.lockstep.testkit;

import dev.lockstep.spring.LockstepAutoConfiguration;
import dev.lockstep.spring.RecordedPushes;
import java.lang.reflect.Method;
import java.net.URI;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.jdbc.DataSourceBuilder;
import org.springframework.boot.jdbc.UnsupportedDataSourcePropertyException;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/**
 * The server of a Spring Boot application. An application without a database gets the server's; otherwise the server gets the
 * application's. That is decided while the beans are created, because tests add properties until then.
 */
@NullMarked
final class SpringServer implements BeanPostProcessor {
    private static final Log LOG = LogFactory.getLog(SpringServer.class);

    private final ConfigurableListableBeanFactory beans;
    private final ConfigurableEnvironment environment;

    SpringServer(ConfigurableListableBeanFactory beans, ConfigurableEnvironment environment) {
        this.beans = beans;
        this.environment = environment;
    }

    /** Not if the application names a server, has a client or connection details of its own, or only records its pushes. */
    boolean isWanted() {
        return SharedServers.canStart() && !isSet("lockstep.url") && !isSet("lockstep.url[0]")
            && beans.getBeanNamesForType(RecordedPushes.class, true, false).length == 0
            && beans.containsBeanDefinition("embeddedLockstepConnectionDetails")
            && factoryMethod("lockstepClient").filter(method -> method.getDeclaringClass() == LockstepAutoConfiguration.class).isPresent();
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (isOfBoot(bean.getClass(), "DataSourceProperties") && isWanted() && lacksDatabase(new BeanWrapperImpl(bean))) {
            LaunchedServer server = start(Map.of());
            new BeanWrapperImpl(bean).setPropertyValues(Map.of("url", server.jdbcUrl(), "username", "postgres",
                "password", server.password(), "driverClassName", "org.postgresql.Driver"));
            if (server.claimEmptyDatabase()) {
                // as for Spring Boot's own embedded databases, but once: the next application finds the tables there
                environment.getPropertySources().addLast(new MapPropertySource("lockstep", Map.of("spring.sql.init.mode", "always")));
            }
        }
        return bean;
    }

    /** Whether its data source is built from these properties, and nothing else says where the database is. */
    private boolean lacksDatabase(BeanWrapper properties) {
        boolean isBuiltFromThem = Stream.of(beans.getBeanNamesForType(DataSource.class, true, false)).map(this::factoryMethod)
            .flatMap(Optional::stream).anyMatch(method -> List.of(method.getParameterTypes()).contains(properties.getWrappedClass()));
        boolean hasDetails = Stream.of(beans.getBeanDefinitionNames()).map(name -> beans.getType(name, false)).anyMatch(type ->
            type != null && !isOfBoot(type, "PropertiesJdbcConnectionDetails") && (isOfBoot(type, "JdbcConnectionDetails")
                || ClassUtils.getAllInterfacesForClassAsSet(type).stream().anyMatch(one -> isOfBoot(one, "JdbcConnectionDetails"))));
        return isBuiltFromThem && !hasDetails && !StringUtils.hasText((String) properties.getPropertyValue("url"))
            && !isSet("spring.datasource.hikari.jdbc-url") && !isSet("spring.datasource.hikari.data-source-class-name");
    }

    /** Starts the server if need be. */
    URI url() {
        DataSource database = database();
        if (database == null) {
            return start(Map.of()).url();
        }
        try (Connection connection = database.getConnection()) {
            DatabaseMetaData about = connection.getMetaData();
            if (!about.getDatabaseProductName().equals("PostgreSQL")) {
                throw new IllegalStateException("Lockstep needs PostgreSQL, but the application's data source is "
                    + about.getDatabaseProductName() + ". Remove spring.datasource.url or the data source of the test, and it gets"
                    + " Lockstep's PostgreSQL. Or set lockstep.enabled=false, which only records pushes");
            }
            Map<String, String> own = Map.of(LaunchedServer.DATABASE_URL, about.getURL(), "LOCKSTEP_PG_USER", about.getUserName(),
                "LOCKSTEP_PG_PASSWORD", Objects.toString(password(database), ""));
            return SharedServers.owning(about.getURL()).orElseGet(() -> start(own)).url();
        } catch (SQLException e) {
            throw new IllegalStateException("Lockstep is to start on the application's database, which does not answer. Remove"
                + " spring.datasource.url, and the application gets Lockstep's PostgreSQL", e);
        }
    }

    private @Nullable DataSource database() {
        DataSource database = beans.getBeanProvider(DataSource.class).getIfUnique();
        Assert.state(database != null || beans.getBeanNamesForType(DataSource.class).length == 0,
            "the application has several data sources. Make Lockstep's the @Primary one, or set lockstep.url");
        return database;
    }

    private @Nullable String password(DataSource database) {
        try {
            return DataSourceBuilder.derivedFrom(database).type(SimpleDriverDataSource.class).build().getPassword();
        } catch (UnsupportedDataSourcePropertyException unknownPool) {
            return environment.getProperty("spring.datasource.password");
        }
    }

    private LaunchedServer start(Map<String, String> database) {
        Map<String, String> variables = new HashMap<>(database);
        String schema = environment.getProperty("lockstep.schema", "lockstep");
        if (!schema.equals("lockstep")) {
            variables.put("LOCKSTEP_SCHEMA", schema);
        }
        LOG.info("lockstep.url is not set, so Lockstep runs on " + (database.isEmpty() ? "a temporary PostgreSQL"
            : "the application's database, in the schema " + schema) + ". Its first start takes some 20 seconds");
        LaunchedServer server = SharedServers.with(variables);
        LOG.info("Lockstep and its console are at " + server.url() + ", and its log is " + server.log());
        return server;
    }

    private boolean isSet(String property) {
        return Binder.get(environment).bind(property, String.class).isBound();
    }

    private Optional<Method> factoryMethod(String bean) {
        return beans.containsBeanDefinition(bean) && beans.getMergedBeanDefinition(bean) instanceof RootBeanDefinition definition
            ? Optional.ofNullable(definition.getResolvedFactoryMethod()) : Optional.empty();
    }

    /** By the simple name, because Spring Boot 4 has moved these types. */
    private static boolean isOfBoot(Class<?> type, String name) {
        return type.getName().startsWith("org.springframework.boot.") && type.getSimpleName().equals(name);
    }
}
