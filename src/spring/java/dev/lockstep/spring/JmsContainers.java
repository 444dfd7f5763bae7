package dev.lockstep.spring;

import dev.lockstep.jms.broker.Transport;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.jms.Session;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.NullMarked;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.jms.listener.AbstractMessageListenerContainer;
import org.springframework.jms.listener.DefaultMessageListenerContainer;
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
final class JmsContainers implements BeanPostProcessor, SmartLifecycle {
    private static final Log LOG = LogFactory.getLog(JmsContainers.class);
    private static final String MANUAL_ACKS = "with acknowledgeAfterListener=false, it must have CLIENT_ACKNOWLEDGE and"
        + " @Transactional(propagation = NOT_SUPPORTED). Otherwise each call that returns is acked. Remove the setting, and throw to fail";

    private final ConfigurableListableBeanFactory beans;
    private final JmsFactoryDecorator factories;
    private final List<Adopted> adopted = new CopyOnWriteArrayList<>();
    private volatile boolean isRunning;

    /** A container on Lockstep. */
    final class Adopted {
        private final String name;
        private final AbstractMessageListenerContainer container;
        private boolean acceptsWhileStopping;
        /** The container's listener after the last {@link #join}. */
        private volatile Optional<Object> joined = Optional.empty();

        private Adopted(String name, AbstractMessageListenerContainer container) {
            this.name = name;
            this.container = container;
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
            Optional<Object> listener = Optional.ofNullable(container.getMessageListener());
            refusing(name, () -> {
                deferAcks();
                if (listener.isPresent() && !listener.equals(joined)) {
                    wrap(listener.get(), method);
                    joined = Optional.ofNullable(container.getMessageListener());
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
                return;
            }
            Assert.isTrue(container.isAcknowledgeAfterListener(), MANUAL_ACKS);
            SpringTransactor transactor = transactions.transactor(name, asked, factories::sql);
            factories.acks().requireAcksIn(transactor);
            method.ifPresent(JmsMethod::guard);
            if (!(joined.orElse(null) instanceof AtomicJmsListener)) {
                acceptsWhileStopping = container.isAcceptMessagesWhileStopping();
            }
            ListenerDiscovery shared = beans.getBean(LockstepListeners.class).discovery();
            ListenerObserver observer = new ListenerObserver(name, Objects.toString(container.getSubscriptionName(), ""), list -> false,
                shared.observations(), shared.events(), asked.getTimeout());
            AtomicJmsListener.install(name, container, acceptsWhileStopping, transactor, factories.sql(),
                new JmsOutcomes(observer, factories.acks(), container::isRunning));
        }

        /** {@link AtomicJmsListener} needs the setting during a stop. With it, a shutdown would wait for ever instead of interrupting. */
        private synchronized void overrideAcceptance(boolean isOverridden) {
            if (joined.orElse(null) instanceof AtomicJmsListener) {
                container.setAcceptMessagesWhileStopping(isOverridden || acceptsWhileStopping);
            }
        }

        private int connections() {
            int atOnce = container instanceof DefaultMessageListenerContainer polling ? polling.getMaxConcurrentConsumers() : 1;
            return joined.orElse(null) instanceof AtomicJmsListener ? atOnce : 0;
        }
    }

    JmsContainers(ConfigurableListableBeanFactory beans, JmsFactoryDecorator factories) {
        this.beans = beans;
        this.factories = factories;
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
        Optional<Transport> transport = created instanceof AbstractMessageListenerContainer container
            ? lookup().find(container.getConnectionFactory(), owner) : Optional.empty();
        if (transport.isEmpty()) {
            LOG.warn("The JMS listener " + name + " does not use a LockstepConnectionFactory, so its ack does not commit with its rows."
                + " If it uses a wrapper of one, make that a bean whose @Bean method takes Lockstep's factory");
            return Optional.empty();
        }
        Adopted one = new Adopted(name, (AbstractMessageListenerContainer) created);
        refusing(name, () -> JmsFactoryDecorator.requireJoining(transport.get()));
        if (factories.isRecording()) {
            one.container.setAutoStartup(false);
            return Optional.empty();
        }
        refusing(name, one::deferAcks);
        adopted.removeIf(other -> other.joined.isPresent() && !other.container.isActive());
        adopted.add(one);
        return Optional.of(one);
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
                LOG.error("The container of the JMS listener " + one.name + " is stopped", refusal);
                one.container.stop();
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
        int atOnce = adopted.stream().mapToInt(Adopted::connections).sum();
        if (atOnce > 0) {
            ListenerStarter.sizeOfPool(ListenerStarter.pools(beans), factories.sql().database())
                .filter(size -> size < atOnce + ListenerStarter.SPARE_CONNECTIONS)
                .ifPresent(size -> LOG.warn("The pool has " + size + " connections, but the JMS listeners may run " + atOnce + " calls at"
                    + " once, and each takes one, or two with REQUIRES_NEW. Raise spring.datasource.hikari.maximum-pool-size, or lower the"
                    + " concurrency"));
        }
        isRunning = true;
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
