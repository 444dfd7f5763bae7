package dev.lockstep.spring.internal.jms;

import dev.lockstep.jms.broker.Transport;
import dev.lockstep.spring.internal.listener.ListenerMethod;
import dev.lockstep.spring.internal.listener.ListenerObserver;
import dev.lockstep.spring.internal.listener.ListenerPool;
import dev.lockstep.spring.internal.listener.ListenerTransactions;
import dev.lockstep.spring.internal.listener.PoolDivision.Demand;
import dev.lockstep.spring.internal.listener.SpringTransactor;
import dev.lockstep.spring.internal.startup.ListenerDiscovery;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.jms.Session;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.NullMarked;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.jms.listener.AbstractMessageListenerContainer;
import org.springframework.jms.listener.MessageListenerContainer;
import org.springframework.jms.listener.SessionAwareMessageListener;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;

/**
 * Gives the listener of each container on Lockstep its {@link AtomicJmsListener}, and refuses what cannot work. The container stays the
 * application's own. This bean starts before all containers, and stops after their grace period.
 */
@NullMarked
public final class JmsContainers implements BeanPostProcessor, SmartLifecycle {
    private static final Log LOG = LogFactory.getLog(JmsContainers.class);
    private static final String MANUAL_ACKS = "with acknowledgeAfterListener=false, it must have CLIENT_ACKNOWLEDGE and"
        + " @Transactional(propagation = NOT_SUPPORTED). Otherwise each call that returns is acked. Remove the setting, and throw to fail";

    private final ConfigurableListableBeanFactory beans;
    private final JmsFactoryDecorator factories;
    private final Supplier<ListenerDiscovery> discovery;
    private final List<Adopted> adopted = new CopyOnWriteArrayList<>();
    private volatile boolean isRunning;

    /** A container that is on Lockstep, or may turn out to be. */
    final class Adopted {
        private final String name;
        private final AbstractMessageListenerContainer container;
        private boolean acceptsWhileStopping;
        /** The container's listener after the last {@link #join}. */
        private volatile Optional<Object> joined = Optional.empty();
        private volatile Optional<UnknownBroker> unknown = Optional.empty();
        /** The method of a listener that waits for its broker to show. */
        private Optional<JmsMethod> waiting = Optional.empty();

        private Adopted(String name, AbstractMessageListenerContainer container) {
            this.name = name;
            this.container = container;
        }

        /** Must precede the container's first session. */
        private void prepare(Transport transport) {
            refusing(name, () -> {
                JmsFactoryDecorator.requireJoining(transport);
                if (!factories.isRecording()) {
                    deferAcks();
                }
            });
        }

        private void stop(RuntimeException refusal) {
            LOG.error("The container of the JMS listener " + name + " is stopped", refusal);
            container.stop();
        }

        /** Otherwise the container would ack before the call. A transacted session would hold back the sends that do not join. */
        private void deferAcks() {
            if (container.getSessionAcknowledgeMode() != Session.CLIENT_ACKNOWLEDGE) {
                Assert.isTrue(container.isAcknowledgeAfterListener(), MANUAL_ACKS);
                if (!container.isSessionTransacted()) {
                    container.setSessionAcknowledgeMode(Session.CLIENT_ACKNOWLEDGE);
                }
            }
        }

        /** Does nothing unless the container has a new listener. */
        synchronized void join(Optional<JmsMethod> method) {
            Optional<JmsMethod> ofListener = method.or(() -> waiting);
            if (!unknown.map(UnknownBroker::isOursOrGuard).orElse(true)) {
                waiting = ofListener;
                joined = WrappedListener.unwrapped(container);
                return;
            }
            refusing(name, () -> {
                deferAcks();
                Optional<Object> listener = WrappedListener.unwrapped(container);
                if (listener.isPresent() && !Optional.ofNullable(container.getMessageListener()).equals(joined)) {
                    wrap(listener.get(), ofListener);
                    waiting = Optional.empty();
                    joined = Optional.ofNullable(container.getMessageListener());
                    if (isRunning) {
                        dividePool();
                    }
                }
            });
        }

        private void wrap(Object listener, Optional<JmsMethod> method) {
            ListenerTransactions transactions = new ListenerTransactions(beans);
            Class<?> type = method.<Class<?>>map(JmsMethod::type).orElseGet(() -> AopProxyUtils.ultimateTargetClass(listener));
            method.ifPresent(one -> ListenerMethod.requireSynchronous(type, one.method()));
            TransactionAttribute asked = transactions.declaredBy(type, method.map(JmsMethod::method).orElseGet(() -> onMessage(listener)));
            if (asked.isReadOnly() || asked.getPropagationBehavior() == TransactionDefinition.PROPAGATION_NOT_SUPPORTED
                    || asked.getPropagationBehavior() == TransactionDefinition.PROPAGATION_NEVER) {
                WrappedListener.onFailures(container, outcomes(asked)::failedWithoutJoining);
                return;
            }
            Assert.isTrue(container.isAcknowledgeAfterListener(), MANUAL_ACKS);
            transactions.requireIsolationKept(asked, method.map(JmsMethod::bean).orElse(listener), name, factories::sql);
            SpringTransactor transactor = transactions.transactor(name, asked, factories::sql);
            factories.acks().requireAcksIn(pool().checks().around(transactor));
            method.ifPresent(JmsMethod::guard);
            if (!(joined.orElse(null) instanceof AtomicJmsListener)) {
                acceptsWhileStopping = container.isAcceptMessagesWhileStopping();
            }
            container.setMessageListener(listener);
            AtomicJmsListener.install(name, container, acceptsWhileStopping, transactor, factories.sql(), outcomes(asked),
                JmsTurns.of(name, container, pool().turns()));
        }

        private JmsOutcomes outcomes(TransactionAttribute asked) {
            ListenerDiscovery shared = discovery.get();
            ListenerObserver observer = new ListenerObserver(name, Objects.toString(container.getSubscriptionName(), ""), list -> false,
                shared.observations(), shared.events(), asked.getTimeout());
            return new JmsOutcomes(observer, factories.acks(), container::isRunning);
        }

        /** {@link AtomicJmsListener} needs the setting during a stop. With it, a shutdown would wait for ever instead of interrupting. */
        private synchronized void overrideAcceptance(boolean isOverridden) {
            if (joined.orElse(null) instanceof AtomicJmsListener) {
                container.setAcceptMessagesWhileStopping(isOverridden || acceptsWhileStopping);
            }
        }

        private Optional<Demand> demand() {
            return joined.filter(AtomicJmsListener.class::isInstance).map(_ -> JmsTurns.demandOf(container));
        }
    }

    public JmsContainers(ConfigurableListableBeanFactory beans, JmsFactoryDecorator factories, Supplier<ListenerDiscovery> discovery) {
        this.beans = beans;
        this.factories = factories;
        this.discovery = discovery;
        factories.beforeDeliveries(this::joinStarted);
    }

    boolean isRecording() {
        return factories.isRecording();
    }

    FactoryLookup lookup() {
        return new FactoryLookup(beans);
    }

    private static Method onMessage(Object listener) {
        return listener instanceof SessionAwareMessageListener
            ? ClassUtils.getMethod(SessionAwareMessageListener.class, "onMessage", Message.class, Session.class)
            : ClassUtils.getMethod(MessageListener.class, "onMessage", Message.class);
    }

    private static void refusing(String name, Runnable checks) {
        try {
            checks.run();
        } catch (IllegalArgumentException e) {
            throw new IllegalStateException("the JMS listener " + name + " is refused: " + e.getMessage(), e);
        }
    }

    /** Call this before the container is initialized, which may open its sessions. Empty if its listener is to get no transactions. */
    Optional<Adopted> adopt(String name, MessageListenerContainer created, Optional<String> owner) {
        if (!(created instanceof AbstractMessageListenerContainer container) || container.getConnectionFactory() == null) {
            warnOfAnotherBroker(name);
            return Optional.empty();
        }
        Adopted one = new Adopted(name, container);
        Optional<Transport> transport = lookup().find(container.getConnectionFactory(), owner);
        transport.ifPresentOrElse(one::prepare, () -> warnOfAnotherBroker(name));
        if (factories.isRecording()) {
            transport.ifPresent(_ -> container.setAutoStartup(false));
            return Optional.empty();
        }
        if (transport.isEmpty()) {
            one.unknown = Optional.of(UnknownBroker.watch(container, one::prepare, one::stop));
        }
        adopted.removeIf(other -> other.joined.isPresent() && !other.container.isActive());
        adopted.add(one);
        return Optional.of(one);
    }

    private static void warnOfAnotherBroker(String name) {
        LOG.warn("If the JMS listener " + name + " does not use a LockstepConnectionFactory, its ack does not commit with its rows. If it"
            + " uses a wrapper of one, make that a bean whose @Bean method takes Lockstep's factory, so that the startup can check it");
    }

    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        if (bean instanceof MessageListenerContainer container) {
            adopt(name, container, Optional.of(name));
        }
        return bean;
    }

    /** A framework may set a container's listener at any time before it starts it. Spring reports no start, so the provider does. */
    private void joinStarted() {
        for (Adopted one : adopted) {
            try {
                if (one.container.isRunning()) {
                    one.join(Optional.empty());
                }
            } catch (RuntimeException refusal) {
                one.stop(refusal);
                throw refusal;
            }
        }
    }

    @Override
    public void start() {
        for (Adopted one : adopted) {
            one.join(Optional.empty());
            one.overrideAcceptance(true);
        }
        if (!adopted.isEmpty()) {
            dividePool();
        }
        isRunning = true;
    }

    private ListenerPool pool() {
        return discovery.get().pool();
    }

    private void dividePool() {
        pool().admitContainers(adopted.stream().map(Adopted::demand).flatMap(Optional::stream).toList());
        pool().divide();
    }

    @Override
    public void stop() {
        isRunning = false;
        adopted.forEach(one -> one.overrideAcceptance(false));
    }

    @Override
    public boolean isRunning() {
        return isRunning;
    }

    @Override
    public int getPhase() {
        return Integer.MIN_VALUE;
    }
}
