package dev.lockstep.spring.internal.isolation;

import dev.lockstep.spring.internal.ApplicationBeans;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.ObjectFactory;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.DependencyDescriptor;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.MethodParameter;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Finds what a listener can reach through the beans that were injected into it. It follows no lookup or event, and creates no bean. */
@NullMarked
record InjectedBeans(ConfigurableListableBeanFactory beans) {
    /**
     * @param path the names of the beans from the listener to this one
     * @param type without any proxy
     * @param instance without any proxy; empty unless the bean is a singleton that exists
     */
    record Reached(List<String> path, Class<?> type, Optional<Object> instance) {
        String name() {
            return path.getLast();
        }
    }

    /**
     * The listener, and then the nearest beans first.
     *
     * @param owner the name of its bean, or of the bean that has created it if it is none
     */
    @SuppressWarnings("ReferenceEquality") // two beans may be equal
    List<Reached> from(Object listener, String owner) {
        Object target = withoutProxy(listener);
        String root = Stream.of(beans.getSingletonNames()).filter(name -> instanceOf(name).orElse(null) == target).findFirst()
            .orElse(owner);
        List<Reached> all = new ArrayList<>();
        Set<String> seen = new HashSet<>(Set.of(root));
        Queue<Reached> next = new ArrayDeque<>(List.of(new Reached(List.of(root), classOf(target), Optional.of(target))));
        while (!next.isEmpty()) {
            Reached bean = next.remove();
            all.add(bean);
            Stream.concat(injectedInto(bean), injectedLazilyInto(bean)).filter(seen::add).forEach(name -> next.add(reach(bean, name)));
        }
        return all;
    }

    private Reached reach(Reached previous, String name) {
        Optional<Object> instance = instanceOf(name);
        Class<?> type = instance.<Class<?>>map(InjectedBeans::classOf).orElseGet(() -> declaredClassOf(name));
        return new Reached(Stream.concat(previous.path().stream(), Stream.of(name)).toList(), type, instance);
    }

    private Optional<Object> instanceOf(String name) {
        return Optional.ofNullable(beans.containsSingleton(name) ? beans.getSingleton(name) : null)
            .filter(bean -> !(bean instanceof FactoryBean)).map(InjectedBeans::withoutProxy);
    }

    private Class<?> declaredClassOf(String name) {
        Class<?> type = beans.containsBean(name) ? beans.getType(name, false) : null;
        return type == null ? Object.class : ClassUtils.getUserClass(type);
    }

    private static Class<?> classOf(Object bean) {
        return ClassUtils.getUserClass(AopProxyUtils.ultimateTargetClass(bean));
    }

    static Object withoutProxy(Object bean) {
        Object target = AopProxyUtils.getSingletonTarget(bean);
        return target == null ? bean : withoutProxy(target);
    }

    /** Spring also counts the class of a {@code @Bean} method, and what merely has to be created earlier. */
    private Stream<String> injectedInto(Reached bean) {
        Set<String> onlyEarlier = new HashSet<>();
        if (beans.containsBeanDefinition(bean.name())) {
            BeanDefinition definition = beans.getBeanDefinition(bean.name());
            Stream.ofNullable(definition.getFactoryBeanName()).forEach(onlyEarlier::add);
            Stream.ofNullable(definition.getDependsOn()).flatMap(Stream::of).forEach(onlyEarlier::add);
        }
        Stream<String> ofScope = Stream.of(ScopedProxyUtils.getTargetBeanName(bean.name())).filter(beans::containsBeanDefinition);
        return Stream.concat(ofScope, Stream.of(beans.getDependenciesForBean(bean.name()))
            .filter(name -> !onlyEarlier.contains(name) || hasFieldFor(bean.type(), declaredClassOf(name))));
    }

    private static boolean hasFieldFor(Class<?> holder, Class<?> needed) {
        return fieldsOf(holder).stream().anyMatch(field -> field.getType() != Object.class && field.getType().isAssignableFrom(needed));
    }

    /** Spring records a {@code @Lazy} dependency only at its first use, and that of a provider never. */
    private Stream<String> injectedLazilyInto(Reached bean) {
        if (!new ApplicationBeans(beans).mayBeOwn(bean.type())) {
            return Stream.empty();
        }
        Stream<DependencyDescriptor> parameters = constructorsOf(bean.type())
            .flatMap(one -> IntStream.range(0, one.getParameterCount())
                .mapToObj(index -> new DependencyDescriptor(new MethodParameter(one, index), false)));
        return Stream.concat(parameters, fieldsOf(bean.type()).stream().map(field -> new DependencyDescriptor(field, false)))
            .flatMap(point -> lazyTypeOf(point).stream()).filter(type -> type.resolve() != null)
            .map(type -> beans.getBeanNamesForType(type, true, false)).filter(candidates -> candidates.length == 1).flatMap(Stream::of);
    }

    private static Optional<ResolvableType> lazyTypeOf(DependencyDescriptor point) {
        if (ObjectFactory.class.isAssignableFrom(point.getDependencyType())) {
            return Optional.of(point.getResolvableType().as(ObjectFactory.class).getGeneric());
        }
        return Optional.ofNullable(point.getAnnotation(Lazy.class)).map(_ -> point.getResolvableType());
    }

    /** None if one names a missing class, as a library's optional dependency may be. */
    private static Stream<Constructor<?>> constructorsOf(Class<?> type) {
        try {
            return Stream.of(type.getDeclaredConstructors());
        } catch (LinkageError lacksALibrary) {
            return Stream.empty();
        }
    }

    /** Also those of its superclasses. None if one has a missing class. */
    static List<Field> fieldsOf(Class<?> type) {
        List<Field> fields = new ArrayList<>();
        try {
            ReflectionUtils.doWithFields(type, fields::add);
            return List.copyOf(fields);
        } catch (IllegalStateException lacksALibrary) {
            return List.of();
        }
    }
}
