package dev.lockstep.spring.internal.jms;

import dev.lockstep.jms.broker.Transport;
import dev.lockstep.jms.context.RemoteFactories;
import dev.lockstep.jms.context.RemoteFactory;
import jakarta.jms.ConnectionFactory;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Finds Lockstep's factory behind an application's wrappers. A wrapper that does not show its target is asked for a connection, but only
 * if Lockstep's factory went into its bean. So another broker is not called.
 */
@NullMarked
record FactoryLookup(ConfigurableListableBeanFactory beans) {
    /** @param owner the name of the bean that holds the factory, for one that is no bean itself */
    Optional<Transport> find(@Nullable Object factory, Optional<String> owner) {
        if (factory instanceof RemoteFactory own) {
            return Optional.of(RemoteFactories.transportOf(own));
        }
        if (!(factory instanceof ConnectionFactory wrapper)) {
            return Optional.empty();
        }
        Optional<String> bean = nameOf(wrapper).or(() -> owner);
        Optional<Object> target = Stream.of("getTargetConnectionFactory", "getConnectionFactory")
            .flatMap(getter -> Stream.ofNullable(ClassUtils.getMethodIfAvailable(wrapper.getClass(), getter)))
            .flatMap(getter -> Stream.ofNullable(ReflectionUtils.invokeMethod(getter, wrapper))).findFirst();
        if (target.isPresent()) {
            return find(target.get(), bean);
        }
        boolean isSprings = wrapper.getClass().getName().startsWith("org.springframework.");
        return bean.filter(name -> hasReceivedOurs(name, isSprings, new HashSet<>())).flatMap(_ -> RemoteFactories.probe(wrapper));
    }

    @SuppressWarnings("ReferenceEquality") // two beans may be equal
    Optional<String> nameOf(Object bean) {
        return Stream.of(beans.getSingletonNames()).filter(name -> singleton(name).orElse(null) == bean).findFirst();
    }

    /** @param countsFields whether to ask the bean's configuration class too, which may also define another broker's own factory */
    private boolean hasReceivedOurs(String name, boolean countsFields, Set<String> seen) {
        String configuration = countsFields && beans.containsBeanDefinition(name) ? beans.getBeanDefinition(name).getFactoryBeanName() : "";
        return seen.add(name) && Stream.of(beans.getDependenciesForBean(name))
            .filter(needed -> needed.equals(configuration) || singleton(needed).orElse(null) instanceof ConnectionFactory)
            .anyMatch(needed -> singleton(needed).orElse(null) instanceof RemoteFactory || hasReceivedOurs(needed, countsFields, seen));
    }

    /** Creates no bean, and no early reference to one. */
    private Optional<Object> singleton(String name) {
        return Optional.ofNullable(beans.containsSingleton(name) ? beans.getSingleton(name) : null);
    }
}
