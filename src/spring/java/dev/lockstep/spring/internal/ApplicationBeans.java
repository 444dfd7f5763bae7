package dev.lockstep.spring.internal;

import dev.lockstep.spring.LockstepListener;
import dev.lockstep.worker.spi.QueueDefinition;
import dev.lockstep.worker.spi.Scheduled;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.annotation.AnnotatedBeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.core.type.filter.AssignableTypeFilter;
import org.springframework.util.ClassUtils;

/** Finds the beans that have an annotation of Lockstep, and their classes behind any proxy. */
@NullMarked
public final class ApplicationBeans {
    private final ConfigurableListableBeanFactory factory;
    /** Each new instance of a prototype or request-scoped bean is checked, so a class is scanned only once. */
    private final Map<Class<?>, Boolean> scanned = new ConcurrentHashMap<>();
    private volatile @Nullable Map<String, Class<?>> found;

    public ApplicationBeans(ConfigurableListableBeanFactory factory) {
        this.factory = factory;
    }

    public ConfigurableListableBeanFactory factory() {
        return factory;
    }

    /** The packages of the {@code @SpringBootApplication}. */
    public List<String> packages() {
        return AutoConfigurationPackages.has(factory) ? AutoConfigurationPackages.get(factory) : List.of();
    }

    public static Map<Method, LockstepListener> listenersOf(Class<?> type) {
        MethodIntrospector.MetadataLookup<LockstepListener> lookup =
            method -> AnnotatedElementUtils.findMergedAnnotation(method, LockstepListener.class);
        return MethodIntrospector.selectMethods(type, lookup);
    }

    public static Set<QueueDefinition> queuesOf(Class<?> type) {
        return AnnotatedElementUtils.findMergedRepeatableAnnotations(type, QueueDefinition.class);
    }

    private static boolean isAnnotated(@Nullable Class<?> type) {
        return type != null && AnnotationUtils.isCandidateClass(type, LockstepListener.class)
            && (!listenersOf(type).isEmpty() || !queuesOf(type).isEmpty() || AnnotatedElementUtils.hasAnnotation(type, Scheduled.class));
    }

    /** Whose packages are too large to search for listeners. An application may be below {@code org.springframework} too. */
    private boolean isOfSpring(Class<?> type) {
        String name = type.getName();
        return name.startsWith("org.springframework.") && !name.startsWith("org.springframework.samples.")
            && packages().stream().noneMatch(own -> name.startsWith(own + "."));
    }

    /** Whether a class is neither Spring's nor the JDK's. Nothing tells other libraries from the application's own. */
    public boolean mayBeOwn(Class<?> type) {
        return type.getClassLoader() != null && !isOfSpring(type);
    }

    /** What the definitions tell while the application is being built. No bean is created for this. */
    public List<Class<?>> declared() {
        return Stream.of(factory.getBeanNamesForType(Object.class, true, false)).map(name -> factory.getType(name, false))
            .filter(ApplicationBeans::isAnnotated).<Class<?>>map(ClassUtils::getUserClass).toList();
    }

    /** All of them by name, once the eager beans exist. */
    public Map<String, Class<?>> all() {
        Map<String, Class<?>> classes = found;
        if (classes == null) {
            createLazyCandidates();
            classes = new LinkedHashMap<>();
            for (String name : factory.getBeanNamesForType(Object.class)) {
                Class<?> type = ScopedProxyUtils.isScopedTarget(name) ? null : classOf(name);
                if (type != null && isAnnotated(type)) {
                    classes.put(name, ClassUtils.getUserClass(type));
                }
            }
            found = classes;
        }
        return classes;
    }

    /** Whether a new bean has an annotation, but was not found at the start. */
    public boolean hasMissed(String name, Object bean) {
        Map<String, Class<?>> classes = found;
        return classes != null && !classes.containsKey(name) && !ScopedProxyUtils.isScopedTarget(name)
            && factory.containsBeanDefinition(name)
            && scanned.computeIfAbsent(AopProxyUtils.ultimateTargetClass(bean), ApplicationBeans::isAnnotated);
    }

    private @Nullable Class<?> classOf(String name) {
        Object bean = factory.getSingleton(name);
        return bean != null && AopUtils.isAopProxy(bean) ? AopProxyUtils.ultimateTargetClass(bean)
            : AutoProxyUtils.determineTargetClass(factory, name);
    }

    /**
     * Until a bean exists, its class is only the return type of its {@code @Bean} method. It is created if an annotated class of the
     * application fits that type. Other lazy beans stay lazy.
     */
    private void createLazyCandidates() {
        Map<String, Class<?>> unknown = new LinkedHashMap<>();
        Set<String> packages = new LinkedHashSet<>(packages());
        for (String name : factory.getBeanDefinitionNames()) {
            if (!factory.containsSingleton(name) && factory.getMergedBeanDefinition(name) instanceof RootBeanDefinition definition
                    && definition.isSingleton() && definition.getResolvedFactoryMethod() != null) {
                Method method = definition.getResolvedFactoryMethod();
                Class<?> source = method.getDeclaringClass();
                if (!Modifier.isFinal(method.getReturnType().getModifiers()) && !isOfSpring(source)
                        && !source.getNestHost().isAnnotationPresent(AutoConfiguration.class)) {
                    unknown.put(name, method.getReturnType());
                    packages.add(source.getPackageName());
                }
            }
        }
        if (!unknown.isEmpty()) {
            List<Class<?>> annotated = annotatedSubtypes(unknown.values(), packages);
            unknown.forEach((name, type) -> {
                if (annotated.stream().anyMatch(type::isAssignableFrom)) {
                    factory.getBean(name);
                }
            });
        }
    }

    private List<Class<?>> annotatedSubtypes(Collection<Class<?>> types, Set<String> packages) {
        ClassLoader loader = factory.getBeanClassLoader();
        ClassPathScanningCandidateComponentProvider scanner = new ClassPathScanningCandidateComponentProvider(false) {
            @Override
            protected boolean isCandidateComponent(AnnotatedBeanDefinition definition) {
                return definition.getMetadata().isConcrete();
            }
        };
        scanner.setResourceLoader(new DefaultResourceLoader(loader));
        types.forEach(type -> scanner.addIncludeFilter(new AssignableTypeFilter(type)));
        List<Class<?>> annotated = new ArrayList<>();
        for (String root : packages) {
            if (packages.stream().noneMatch(other -> root.startsWith(other + "."))) {
                // everything on the class path is below the unnamed package
                scanner.setResourcePattern(root.isEmpty() ? "*.class" : "**/*.class");
                scanner.findCandidateComponents(root).forEach(one -> loadIfAnnotated(one.getBeanClassName()).ifPresent(annotated::add));
            }
        }
        return annotated;
    }

    private Optional<Class<?>> loadIfAnnotated(@Nullable String name) {
        try {
            Class<?> type = ClassUtils.forName(String.valueOf(name), factory.getBeanClassLoader());
            return isAnnotated(type) ? Optional.of(type) : Optional.empty();
        } catch (ClassNotFoundException | LinkageError | IllegalStateException lacksALibrary) {
            return Optional.empty();
        }
    }
}
