package dev.lockstep.spring.internal.startup;

import dev.lockstep.spring.LockstepTemplate;
import dev.lockstep.spring.internal.ApplicationBeans;
import dev.lockstep.spring.internal.Recording;
import dev.lockstep.spring.internal.transaction.CallTransactions;
import dev.lockstep.spring.internal.transaction.CommitCheck;
import dev.lockstep.spring.internal.transaction.RetryGuard;
import dev.lockstep.spring.internal.transaction.ThreadTransactions;
import dev.lockstep.spring.internal.transaction.TransactionalAdvice;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.NullMarked;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.BeanCurrentlyInCreationException;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.SmartInstantiationAwareBeanPostProcessor;
import org.springframework.boot.sql.init.dependency.DatabaseInitializerDetector;
import org.springframework.core.env.Environment;
import org.springframework.core.io.support.SpringFactoriesLoader;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.TransactionExecutionListener;

/** Declares the queues before the first bean that may push, and reports listeners that are created too late to be found. */
@NullMarked
public final class BeanHooks implements SmartInstantiationAwareBeanPostProcessor {
    private static final Log LOG = LogFactory.getLog(BeanHooks.class);

    private final ConfigurableListableBeanFactory factory;
    private final ApplicationBeans beans;
    private final Set<String> initializers;
    private final AtomicBoolean hasDeclared = new AtomicBoolean();

    public BeanHooks(ConfigurableListableBeanFactory factory, Environment environment) {
        this.factory = factory;
        this.beans = new ApplicationBeans(factory);
        this.initializers = findInitializers(factory, environment);
    }

    public ApplicationBeans beans() {
        return beans;
    }

    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        if (!hasDeclared.get() && mayPush(bean, name) && !Recording.isIn(factory) && !hasDeclared.getAndSet(true)) {
            declareQueues();
        }
        return bean;
    }

    private boolean mayPush(Object bean, String name) {
        return bean instanceof LockstepTemplate || initializers.contains(name);
    }

    /** The beans of Flyway, Liquibase and {@code schema.sql}. Spring Boot marks their definitions, but AOT processing drops the marks. */
    private static Set<String> findInitializers(ConfigurableListableBeanFactory factory, Environment environment) {
        return SpringFactoriesLoader.forDefaultResourceLocation(factory.getBeanClassLoader())
            .load(DatabaseInitializerDetector.class, SpringFactoriesLoader.ArgumentResolver.of(Environment.class, environment)).stream()
            .flatMap(detector -> detector.detect(factory).stream()).collect(Collectors.toSet());
    }

    private void declareQueues() {
        try {
            factory.getBean(Declarations.class).declareQueuesEarly();
        } catch (BeansException e) {
            if (!e.contains(BeanCurrentlyInCreationException.class)) {
                throw e;
            }
            LOG.info("The LockstepClient needs the database, so the queues are declared after that is initialised");
        }
    }

    /** The proxy of a bean with a circular reference passes only here. */
    @Override
    public Object getEarlyBeanReference(Object bean, String name) {
        TransactionalAdvice.addTo(bean);
        RetryGuard.addTo(bean);
        return bean;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        TransactionalAdvice.addTo(bean);
        RetryGuard.addTo(bean);
        if (bean instanceof ConfigurableTransactionManager manager) {
            if (!manager.getTransactionExecutionListeners().isEmpty()) {
                addListener(manager, CommitCheck.AFTER_LISTENERS);
            }
            addListener(manager, CallTransactions.LISTENER);
            addListener(manager, ThreadTransactions.LISTENER);
        }
        if (beans.hasMissed(name, bean)) {
            LOG.error("The listeners and queues of the bean " + name + " are ignored, because its class was not known at the start. Make"
                + " that class the return type of its @Bean method");
        }
        return bean;
    }

    /** Adds it to a copy of the manager's collection, which may be immutable. */
    private static void addListener(ConfigurableTransactionManager manager, TransactionExecutionListener listener) {
        List<TransactionExecutionListener> listeners = new ArrayList<>(manager.getTransactionExecutionListeners());
        if (!listeners.contains(listener)) {
            listeners.add(listener instanceof CallTransactions ? 0 : listeners.size(), listener);
            manager.setTransactionExecutionListeners(listeners);
        }
    }
}
