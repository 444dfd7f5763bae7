package dev.lockstep.spring.internal.listener;

import dev.lockstep.spring.ListenerInterceptor;
import dev.lockstep.spring.internal.AttributeResolver;
import dev.lockstep.spring.internal.isolation.TemplateIsolation;
import dev.lockstep.spring.internal.transaction.SqlPushes;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.beans.factory.annotation.BeanFactoryAnnotationUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.annotation.TransactionManagementConfigurer;
import org.springframework.transaction.interceptor.DefaultTransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.util.Assert;
import org.springframework.util.StringUtils;

/** Reads the {@code @Transactional} of a listener, which chooses the isolation, the timeout and the manager of its transactions. */
@NullMarked
public record ListenerTransactions(ConfigurableListableBeanFactory beans) {
    /** Stands for the missing {@code @Transactional} of a listener. */
    static final TransactionAttribute UNDECLARED = new DefaultTransactionAttribute();

    /** With any other propagation, a listener's work would not be in the transaction of its ack. */
    private static final Set<Integer> JOINING = Set.of(TransactionDefinition.PROPAGATION_REQUIRED,
        TransactionDefinition.PROPAGATION_SUPPORTS, TransactionDefinition.PROPAGATION_MANDATORY);

    public TransactionAttribute declaredBy(Class<?> type, Method method) {
        AnnotationTransactionAttributeSource annotations = new AnnotationTransactionAttributeSource(false);
        annotations.setEmbeddedValueResolver(new AttributeResolver(beans)::resolve);
        return Objects.requireNonNullElse(annotations.getTransactionAttribute(method, type), UNDECLARED);
    }

    /** Throws an {@link IllegalArgumentException} if the listener's work would not commit with its ack. */
    @SuppressWarnings("ReferenceEquality") // a plain @Transactional equals UNDECLARED
    public SpringTransactor transactor(String name, TransactionAttribute asked, Supplier<SqlPushes> sql) {
        Assert.isTrue(JOINING.contains(asked.getPropagationBehavior()),
            "its @Transactional must join the transaction of the ack. Remove its propagation");
        Assert.isTrue(!asked.isReadOnly(), "its transaction cannot be read-only, because the ack writes");
        DefaultTransactionDefinition definition = new DefaultTransactionDefinition(asked);
        definition.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
        definition.setName(name);
        PlatformTransactionManager manager = StringUtils.hasText(asked.getQualifier())
            ? BeanFactoryAnnotationUtils.qualifiedBeanOfType(beans, PlatformTransactionManager.class, asked.getQualifier())
            : defaultManager();
        return new SpringTransactor(manager, definition, sql.get(), interceptors(), asked == UNDECLARED);
    }

    /**
     * Throws an {@link IllegalArgumentException} if a template would lose its isolation in a transaction that the listener has not
     * declared.
     *
     * @param owner the name of the listener's bean, or of its container if it is no bean
     */
    @SuppressWarnings("ReferenceEquality") // a plain @Transactional equals UNDECLARED
    public void requireIsolationKept(TransactionAttribute asked, Object listener, String owner, Supplier<SqlPushes> sql) {
        if (asked == UNDECLARED) {
            new TemplateIsolation(beans, () -> sql.get().database()).requireKept(listener, owner);
        }
    }

    public List<ListenerInterceptor<?>> interceptors() {
        return beans.getBeanProvider(ListenerInterceptor.class).orderedStream().<ListenerInterceptor<?>>map(bean -> bean).toList();
    }

    /** The only or the primary manager, or else the one that {@code @Transactional} uses. */
    private PlatformTransactionManager defaultManager() {
        try {
            return beans.getBean(PlatformTransactionManager.class);
        } catch (NoSuchBeanDefinitionException noneOrSeveral) {
            TransactionManagementConfigurer named = beans.getBeanProvider(TransactionManagementConfigurer.class).getIfUnique();
            if (named != null && named.annotationDrivenTransactionManager() instanceof PlatformTransactionManager manager) {
                return manager;
            }
            throw noneOrSeveral;
        }
    }
}
