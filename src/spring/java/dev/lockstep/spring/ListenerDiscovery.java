package dev.lockstep.spring;

import dev.lockstep.client.Subscription;
import dev.lockstep.client.TransactionalHandler;
import dev.lockstep.client.Transactor;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.annotation.BeanFactoryAnnotationUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.interceptor.DefaultTransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/** Reads the annotations of the application's beans. */
@NullMarked
record ListenerDiscovery(ConfigurableListableBeanFactory beans, LockstepProperties.Listener defaults, LockstepTemplate template,
                         PayloadConverter payloads) {
    /** With any other propagation, a listener's work would not be in the transaction of its ack. */
    private static final Set<Integer> JOINING = Set.of(TransactionDefinition.PROPAGATION_REQUIRED,
        TransactionDefinition.PROPAGATION_SUPPORTS, TransactionDefinition.PROPAGATION_MANDATORY);

    record Listener(String name, Subscription subscription, Transactor transactions, TransactionalHandler handler) {
    }

    /** The class of each bean, behind its proxy. No bean is created for this. */
    Map<String, Class<?>> beanClasses() {
        Map<String, Class<?>> classes = new LinkedHashMap<>();
        for (String name : beans.getBeanNamesForType(Object.class)) {
            Class<?> type = ScopedProxyUtils.isScopedTarget(name) ? null : AutoProxyUtils.determineTargetClass(beans, name);
            if (type != null && AnnotationUtils.isCandidateClass(type, LockstepListener.class)) {
                classes.put(name, ClassUtils.getUserClass(type));
            }
        }
        return classes;
    }

    List<Listener> listeners() {
        List<Listener> all = new ArrayList<>();
        MethodIntrospector.MetadataLookup<LockstepListener> lookup =
            method -> AnnotatedElementUtils.findMergedAnnotation(method, LockstepListener.class);
        beanClasses().forEach((bean, type) -> MethodIntrospector.selectMethods(type, lookup)
            .forEach((method, annotation) -> all.add(listener(bean, type, method, annotation))));
        return all;
    }

    private Listener listener(String bean, Class<?> type, Method method, LockstepListener annotation) {
        String name = bean + "." + method.getName();
        try {
            return new Listener(name, subscription(annotation), transactor(name, type, method),
                new ListenerMethod(beans.getBean(bean), type, method, payloads));
        } catch (IllegalArgumentException e) {
            throw new IllegalStateException("the @LockstepListener " + name + " is refused: " + e.getMessage(), e);
        }
    }

    private Subscription subscription(LockstepListener listener) {
        Duration first = setting(listener.retryDelay(), DurationStyle::detectAndParse, defaults.retryDelay());
        Duration longest = setting(listener.maxRetryDelay(), DurationStyle::detectAndParse,
            first.compareTo(defaults.maxRetryDelay()) > 0 ? first : defaults.maxRetryDelay());
        return new Subscription(text(listener.queue()), text(listener.group()), !listener.fromNow(),
            setting(listener.concurrency(), Integer::valueOf, defaults.concurrency()),
            setting(listener.leaseSeconds(), Integer::valueOf, defaults.leaseSeconds()), text(listener.where()), first, longest);
    }

    private <T> T setting(String value, Function<String, T> parser, T otherwise) {
        return text(value).isBlank() ? otherwise : parser.apply(text(value).strip());
    }

    /** Fills in the placeholders. */
    String text(String value) {
        String text = Objects.toString(beans.resolveEmbeddedValue(value), "");
        Assert.isTrue(!text.contains("${"), () -> "no property fills in " + text);
        return text;
    }

    private Transactor transactor(String name, Class<?> type, Method method) {
        AnnotationTransactionAttributeSource annotations = new AnnotationTransactionAttributeSource(false);
        annotations.setEmbeddedValueResolver(this::text);
        TransactionAttribute asked =
            Objects.requireNonNullElseGet(annotations.getTransactionAttribute(method, type), DefaultTransactionAttribute::new);
        Assert.isTrue(JOINING.contains(asked.getPropagationBehavior()), "its @Transactional must join the transaction of the ack");
        Assert.isTrue(!asked.isReadOnly(), "its transaction cannot be read-only, because the ack writes");
        DefaultTransactionDefinition definition = new DefaultTransactionDefinition(asked);
        definition.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
        definition.setName(name);
        PlatformTransactionManager manager = StringUtils.hasText(asked.getQualifier())
            ? BeanFactoryAnnotationUtils.qualifiedBeanOfType(beans, PlatformTransactionManager.class, asked.getQualifier())
            : beans.getBean(PlatformTransactionManager.class);
        return new SpringTransactor(manager, definition, template);
    }
}
