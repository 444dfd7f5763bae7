package dev.lockstep.spring.internal.isolation;

import dev.lockstep.spring.internal.ApplicationBeans;
import dev.lockstep.spring.internal.isolation.InjectedBeans.Reached;
import dev.lockstep.spring.internal.transaction.ImplicitIsolation;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.sql.Connection;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.transaction.support.TransactionSynchronizationUtils;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Refuses a listener that declares no transaction, if it can reach a {@link TransactionTemplate} that would join its transaction and asks
 * for a stricter isolation. Spring drops that level and tells nobody, so {@link ImplicitIsolation} cannot see it.
 *
 * <p>Templates that are beans or fields are read. Any other is judged by the {@link IsolationSetter} that configures it.
 */
@NullMarked
public record TemplateIsolation(ConfigurableListableBeanFactory beans, Supplier<DataSource> database) {
    private record Demand(String where, int level) {
    }

    /** Whether a template with this propagation runs in the transaction that is open. */
    static boolean joins(int propagation) {
        return propagation != TransactionDefinition.PROPAGATION_REQUIRES_NEW
            && propagation != TransactionDefinition.PROPAGATION_NOT_SUPPORTED && propagation != TransactionDefinition.PROPAGATION_NEVER;
    }

    /** Takes the same as {@link InjectedBeans#from}, and throws an {@link IllegalArgumentException}. */
    public void requireKept(Object listener, String owner) {
        List<Demand> demands = new InjectedBeans(beans).from(listener, owner).stream().flatMap(this::demandsOf)
            .filter(demand -> demand.level() > TransactionDefinition.ISOLATION_READ_COMMITTED).toList();
        if (demands.isEmpty()) {
            return;
        }
        int strictest = demands.stream().mapToInt(Demand::level).max().orElseThrow();
        if (strictest > levelOfConnections()) {
            throw new IllegalArgumentException("a TransactionTemplate would join its transaction, and lose the isolation level of "
                + demands.stream().map(Demand::where).distinct().collect(Collectors.joining(" and of "))
                + ". Give the listener @Transactional(isolation = " + ImplicitIsolation.nameOf(strictest)
                + "), or a plain @Transactional if it does not need that level");
        }
    }

    /** The pool or the database may have a stricter default. One that does not answer is taken to have none. */
    private int levelOfConnections() {
        try {
            return Objects.requireNonNull(new JdbcTemplate(database.get()).execute(Connection::getTransactionIsolation));
        } catch (DataAccessException unavailable) {
            return TransactionDefinition.ISOLATION_READ_COMMITTED;
        }
    }

    private Stream<Demand> demandsOf(Reached bean) {
        if (bean.instance().orElse(null) instanceof TransactionDefinition template) {
            return demandOf(template, describe(bean, bean.type().getSimpleName()));
        }
        ApplicationBeans application = new ApplicationBeans(beans);
        List<Class<?>> classes = Stream.<Class<?>>iterate(bean.type(), Objects::nonNull, Class::getSuperclass)
            .takeWhile(application::mayBeOwn).toList();
        Map<String, TransactionDefinition> fields = templatesOf(bean, classes);
        Stream<Demand> ofFields = fields.entrySet().stream().flatMap(field -> demandOf(field.getValue(), describe(bean, field.getKey())));
        Stream<Demand> ofMethods = classes.stream().flatMap(type -> IsolationSetter.declaredBy(type).stream()
            .filter(setter -> setter.mayJoin() && !hasConfigured(setter, fields.values()))
            .map(setter -> new Demand(describe(bean, type.getSimpleName() + "." + setter.method() + "()"),
                setter.level().orElse(Isolation.SERIALIZABLE).value())));
        return Stream.concat(ofFields, ofMethods);
    }

    private static String describe(Reached bean, String member) {
        return "the bean " + bean.name() + " (" + member + (bean.path().size() > 1 ? ", through " + String.join(" -> ", bean.path()) : "")
            + ")";
    }

    private Stream<Demand> demandOf(TransactionDefinition template, String where) {
        return joins(template.getPropagationBehavior()) && isOnDatabase(template)
            ? Stream.of(new Demand(where, template.getIsolationLevel())) : Stream.empty();
    }

    /** The managers of JDBC, JPA and Hibernate all have this getter, but no common type for it. */
    private boolean isOnDatabase(TransactionDefinition definition) {
        if (!(definition instanceof TransactionTemplate template) || template.getTransactionManager() == null) {
            return true;
        }
        Object manager = InjectedBeans.withoutProxy(template.getTransactionManager());
        Method getter = ClassUtils.getMethodIfAvailable(manager.getClass(), "getDataSource");
        Object own = getter == null ? null : ReflectionUtils.invokeMethod(getter, manager);
        return own == null || TransactionSynchronizationUtils.unwrapResourceIfNecessary(own)
            .equals(TransactionSynchronizationUtils.unwrapResourceIfNecessary(database.get()));
    }

    /** By the names of their fields. */
    private static Map<String, TransactionDefinition> templatesOf(Reached bean, List<Class<?>> classes) {
        Map<String, TransactionDefinition> templates = new LinkedHashMap<>();
        for (Field field : InjectedBeans.fieldsOf(bean.type())) {
            boolean mayHoldOne = TransactionDefinition.class.isAssignableFrom(field.getType())
                || TransactionOperations.class.isAssignableFrom(field.getType());
            if (mayHoldOne && classes.contains(field.getDeclaringClass())
                    && (Modifier.isStatic(field.getModifiers()) || bean.instance().filter(bean.type()::isInstance).isPresent())
                    && field.trySetAccessible()
                    && ReflectionUtils.getField(field, bean.instance().orElse(null)) instanceof TransactionDefinition template) {
                templates.put(field.getDeclaringClass().getSimpleName() + "." + field.getName(), template);
            }
        }
        return templates;
    }

    /** Whether the fields show what the setter does, so that they say more than its code. */
    private static boolean hasConfigured(IsolationSetter setter, Collection<TransactionDefinition> fields) {
        if (setter.isAtCreation()) {
            return !fields.isEmpty();
        }
        return !setter.runsTransaction() && fields.stream().map(TransactionDefinition::getIsolationLevel)
            .anyMatch(level -> setter.level().map(set -> set.value() == level).orElse(level != TransactionDefinition.ISOLATION_DEFAULT));
    }
}
