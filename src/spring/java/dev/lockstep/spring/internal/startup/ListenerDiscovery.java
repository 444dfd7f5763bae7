package dev.lockstep.spring.internal.startup;

import dev.lockstep.client.LockstepClient;
import dev.lockstep.client.RemoteLockstep.Consuming;
import dev.lockstep.client.Subscription;
import dev.lockstep.client.Transactor;
import dev.lockstep.client.internal.PoolTurn;
import dev.lockstep.internal.SharedGroups;
import dev.lockstep.spring.ListenerInterceptor;
import dev.lockstep.spring.LockstepListener;
import dev.lockstep.spring.LockstepProperties;
import dev.lockstep.spring.PayloadConverter;
import dev.lockstep.spring.internal.ApplicationBeans;
import dev.lockstep.spring.internal.AttributeResolver;
import dev.lockstep.spring.internal.KotlinDefaults;
import dev.lockstep.spring.internal.SettingChecks;
import dev.lockstep.spring.internal.argument.ListenerArguments;
import dev.lockstep.spring.internal.listener.ListenerMethod;
import dev.lockstep.spring.internal.listener.ListenerObserver;
import dev.lockstep.spring.internal.listener.ListenerPool;
import dev.lockstep.spring.internal.listener.ListenerTransactions;
import dev.lockstep.spring.internal.listener.PoolDivision.Demand;
import dev.lockstep.spring.internal.listener.RegularListener;
import dev.lockstep.spring.internal.transaction.SqlPushes;
import dev.lockstep.step.Json;
import dev.lockstep.step.Typos;
import dev.lockstep.worker.spi.Mode;
import io.micrometer.observation.ObservationRegistry;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.ResolvableType;
import org.springframework.core.convert.ConversionException;
import org.springframework.core.convert.support.DefaultConversionService;
import org.springframework.core.env.Environment;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.util.Assert;

/** Makes a consumer's parts of each {@link LockstepListener}, and refuses what cannot work. */
@NullMarked
public record ListenerDiscovery(ApplicationBeans beans, LockstepProperties.Listener defaults, Supplier<SqlPushes> pushes,
                         PayloadConverter payloads, Supplier<ObservationRegistry> observations, ApplicationEventPublisher events,
                         ListenerPool pool) {
    private static final Log LOG = LogFactory.getLog(LockstepListener.class);
    private static final String BATCH_SIZE = "lockstep.listener.messages-per-transaction";

    /** {@code transactions} is null in regular mode. */
    public record Listener(String name, Subscription subscription, @Nullable Transactor transactions, ListenerMethod handler,
                    List<ListenerInterceptor<?>> interceptors, Optional<Duration> timeout) {
        /** What it needs of the connection pool. Empty in regular mode. */
        public Optional<Demand> demand() {
            return Optional.ofNullable(transactions).map(own -> new Demand(subscription.concurrency(), !(own instanceof PoolTurn.Source)));
        }

        public Consuming start(LockstepClient shared) {
            LockstepClient client = timeout.map(shared::handlerTimeout).orElse(shared);
            if (transactions == null) {
                return client.consume(subscription, new RegularListener(handler, interceptors));
            }
            return handler.parameters().takesBatches() ? client.consumeLists(subscription, transactions, handler::call)
                : client.consume(subscription, transactions, (message, transaction) -> handler.call(List.of(message), transaction));
        }
    }

    public List<Listener> listeners() {
        List<Listener> all = new ArrayList<>();
        Set<String> ids = new HashSet<>();
        Set<String> warned = new HashSet<>();
        SharedGroups groups = new SharedGroups("method");
        beans.all().forEach((bean, type) -> ApplicationBeans.listenersOf(type).forEach((method, annotation) -> {
            Listener one = listener(bean, type, method, annotation, warned);
            // overloaded methods share their default id
            Assert.state(ids.add(one.name()) || annotation.id().isEmpty(), () -> "two listeners have the id " + one.name());
            // an inherited method may do something else in each subclass
            groups.add(one.subscription().queue(), one.subscription().group(), List.of(type, method), describe(one, type, method));
            all.add(one);
        }));
        groups.requireNone();
        if (!all.isEmpty()) {
            SettingChecks.checkDurations(environment());
        }
        return all;
    }

    private Environment environment() {
        return beans.factory().getBean(ConfigurableApplicationContext.ENVIRONMENT_BEAN_NAME, Environment.class);
    }

    /** Names the method too, because overloads share an id, and an id need not name it. */
    private static String describe(Listener listener, Class<?> type, Method method) {
        return Stream.of(method.getParameterTypes()).map(Class::getSimpleName)
            .collect(Collectors.joining(", ", "the listener " + listener.name() + " (" + type.getName() + "." + method.getName() + "(",
                KotlinDefaults.isOverload(method) ? "), made by @JvmOverloads)" : "))"));
    }

    private Listener listener(String bean, Class<?> type, Method method, LockstepListener annotation, Set<String> warned) {
        String name = bean + "." + method.getName();
        try {
            name = setting(annotation.id(), Function.identity(), name);
            Subscription subscription = subscription(name, annotation);
            Typos.checkName("group", subscription.group());
            Mode mode = annotation.mode();
            boolean hasBatchSize = subscription.messagesPerTransaction() > 1 || !annotation.messagesPerTransaction().isEmpty()
                || mode != Mode.REGULAR && environment().containsProperty(BATCH_SIZE);
            Object instance = beans.factory().getBean(bean);
            ListenerMethod handler = new ListenerMethod(instance, type, method, mode,
                new ListenerArguments(type, method, mode, hasBatchSize, payloads, new AttributeResolver(beans.factory()),
                    warningsOf(name, warned)));
            if (subscription.messagesPerTransaction() > 1 && !handler.parameters().takesBatches()) {
                warnOfUnusedBatchSize(name, method, handler.parameters());
                subscription = subscription.messagesPerTransaction(1);
            }
            ListenerTransactions transactions = new ListenerTransactions(beans.factory());
            TransactionAttribute transaction = transactions.declaredBy(type, method);
            if (mode != Mode.REGULAR) {
                transactions.requireIsolationKept(transaction, instance, bean, this::sql);
            }
            ListenerObserver observer = new ListenerObserver(name, subscription.group(), handler.parameters()::fitOneCall, observations,
                events, transaction.getTimeout());
            return new Listener(name, subscription.observer(observer),
                mode == Mode.REGULAR ? null
                    : inPool(name, annotation, observer.around(transactions.transactor(name, transaction, this::sql))),
                handler, transactions.interceptors(), setting(annotation.timeout(), text -> Optional.of(timeout(text)), Optional.empty()));
        } catch (IllegalArgumentException e) {
            throw new IllegalStateException("the @LockstepListener " + name + " is refused: " + e.getMessage(), e);
        }
    }

    /** A listener takes turns unless its concurrency is stated. */
    private Transactor inPool(String name, LockstepListener listener, Transactor transactions) {
        Transactor checked = pool.checks().around(transactions);
        boolean isStated = !(text(listener.concurrency()) + environment().getProperty("lockstep.listener.concurrency", "")).isBlank();
        return isStated ? checked : pool.turns().around(name, checked);
    }

    /** Logs each text once, however many parameters and overloads cause it. */
    private static Consumer<String> warningsOf(String name, Set<String> warned) {
        return text -> {
            String warning = "The listener " + name + " " + text;
            if (warned.add(warning)) {
                LOG.warn(warning);
            }
        };
    }

    private static void warnOfUnusedBatchSize(String name, Method method, ListenerArguments parameters) {
        Class<?> payload = ResolvableType.forType(parameters.payloadType()).toClass();
        String element = payload == Json.class || Collection.class.isAssignableFrom(payload) ? "Message" : payload.getSimpleName();
        LOG.warn("The listener " + name + " handles each message in a transaction of its own, because messagesPerTransaction needs a"
            + " method that takes a list: void " + method.getName() + "(List<" + element + "> messages). Or set it to 1 for this listener");
    }

    /** A number without a unit would mean milliseconds, unlike in {@code @Transactional(timeout)}. */
    private static Duration timeout(String text) {
        Assert.isTrue(!text.matches("[+-]?\\d+"), () -> "its timeout needs a unit, such as " + text + "s");
        Duration timeout = DurationStyle.detectAndParse(text);
        Assert.isTrue(timeout.compareTo(Duration.ZERO) > 0, () -> "its timeout is more than zero, not " + text);
        return timeout;
    }

    private static Duration delay(String listener, String attribute, String text) {
        Typos.checkDuration("The " + attribute + " of the listener " + listener, text);
        return DurationStyle.detectAndParse(text);
    }

    private Subscription subscription(String name, LockstepListener listener) {
        Duration first = setting(listener.retryDelay(), text -> delay(name, "retryDelay", text), defaults.retryDelay());
        Duration longest = setting(listener.maxRetryDelay(), text -> delay(name, "maxRetryDelay", text),
            first.compareTo(defaults.maxRetryDelay()) > 0 ? first : defaults.maxRetryDelay());
        boolean isRegular = listener.mode() == Mode.REGULAR;
        int batchSize =
            number("messagesPerTransaction", listener.messagesPerTransaction(), isRegular ? 1 : defaults.messagesPerTransaction());
        Assert.isTrue(!isRegular || batchSize == 1, "in regular mode it has no transaction, so remove messagesPerTransaction");
        boolean setsDelay = !(text(listener.retryDelay()) + text(listener.maxRetryDelay())).isBlank()
            || Stream.of("lockstep.listener.retry-delay", "lockstep.listener.max-retry-delay").anyMatch(environment()::containsProperty);
        Subscription subscription = new Subscription(text(listener.queue()), text(listener.group()), !listener.fromNow(),
            number("concurrency", listener.concurrency(), defaults.concurrency()),
            number("leaseSeconds", listener.leaseSeconds(), defaults.leaseSeconds())).where(text(listener.where()))
            .messagesPerTransaction(batchSize)
            .leaseAhead(setting(listener.leaseAhead(), text -> flag("leaseAhead", text), defaults.leaseAhead()));
        return withAckBounds(setsDelay ? subscription.backoff(first, longest) : subscription, listener);
    }

    private Subscription withAckBounds(Subscription plain, LockstepListener listener) {
        Subscription batching = setting(listener.batchAcks(), text -> plain.batchAcks(flag("batchAcks", text)), plain);
        Subscription both =
            setting(listener.messagesPerAck(), text -> batching.messagesPerAck(number("messagesPerAck", text, 1)), batching);
        if (listener.mode() != Mode.REGULAR) {
            Assert.isTrue(!Boolean.TRUE.equals(both.batchAcks()),
                "its ack is in its transaction, so remove batchAcks, or set mode = REGULAR");
            Assert.isTrue(both.messagesPerAck() <= 1, "its ack is in its transaction, so remove messagesPerAck, or set mode = REGULAR");
        }
        return both;
    }

    private int number(String name, String value, int otherwise) {
        try {
            return setting(value, Integer::valueOf, otherwise);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(name + " is a whole number, not " + text(value), e);
        }
    }

    private static boolean flag(String name, String text) {
        try {
            return Boolean.TRUE.equals(DefaultConversionService.getSharedInstance().convert(text, Boolean.class));
        } catch (ConversionException e) {
            throw new IllegalArgumentException(name + " is true or false, not " + text, e);
        }
    }

    private <T> T setting(String value, Function<String, T> parser, T otherwise) {
        String text = text(value).strip();
        return text.isEmpty() ? otherwise : parser.apply(text);
    }

    private String text(String value) {
        return new AttributeResolver(beans.factory()).resolve(value);
    }

    /** An application without transactional listeners needs no data source. */
    SqlPushes sql() {
        return pushes.get();
    }
}
