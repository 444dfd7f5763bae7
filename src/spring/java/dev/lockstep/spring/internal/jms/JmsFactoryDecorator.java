package dev.lockstep.spring.internal.jms;

import dev.lockstep.client.LockstepClient;
import dev.lockstep.client.Transactor;
import dev.lockstep.client.internal.SqlAcks;
import dev.lockstep.jms.broker.SqlTransaction;
import dev.lockstep.jms.broker.Transport;
import dev.lockstep.jms.context.RemoteFactories;
import dev.lockstep.jms.context.RemoteFactory;
import dev.lockstep.queues.Queues;
import dev.lockstep.spring.internal.Recording;
import dev.lockstep.spring.internal.transaction.SqlPushes;
import dev.lockstep.step.Push;
import jakarta.jms.ConnectionFactory;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.jms.config.JmsListenerEndpointRegistry;
import org.springframework.util.Assert;
import org.springframework.util.function.SingletonSupplier;

/** Makes each {@code LockstepConnectionFactory} bean join the application's transactions. Without a server, it records the sends. */
@NullMarked
public final class JmsFactoryDecorator implements BeanPostProcessor {
    private final ConfigurableListableBeanFactory beans;
    private final Supplier<SqlPushes> sql;
    private final Supplier<SqlAcks> acks;
    private final Supplier<Consumer<List<Push>>> recorder;
    private final boolean isRecording;
    private volatile Runnable beforeDeliveries = () -> { };

    private record Joining(Transport remote, JmsFactoryDecorator starter) implements Transport {
        @Override
        public Queues queues() {
            return starter.isRecording() ? RecordedQueues.into(starter.recorder.get()) : remote.queues();
        }

        @Override
        public Optional<SqlTransaction> sqlTransaction() {
            return starter.isRecording() ? Optional.empty() : JmsTransaction.current(starter.sql(), starter.acks());
        }

        @Override
        public Set<Object> transactionNotes() {
            return starter.isRecording() ? Transport.super.transactionNotes() : JmsTransaction.notes(starter.sql());
        }

        @Override
        public void beforeDeliveries() {
            starter.beforeDeliveries.run();
        }
    }

    public JmsFactoryDecorator(ConfigurableListableBeanFactory beans, Supplier<SqlPushes> sql, Supplier<Consumer<List<Push>>> recorder) {
        this.beans = beans;
        this.sql = SingletonSupplier.of(sql);
        this.recorder = recorder;
        this.acks = SingletonSupplier.of(() -> (SqlAcks) beans.getBean(LockstepClient.class).queues());
        this.isRecording = Recording.isIn(beans);
    }

    void beforeDeliveries(Runnable action) {
        beforeDeliveries = action;
    }

    boolean isRecording() {
        return isRecording;
    }

    SqlPushes sql() {
        return sql.get();
    }

    SqlAcks acks() {
        return acks.get();
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        return bean instanceof RemoteFactory factory ? RemoteFactories.decorate(factory, remote -> new Joining(remote, this)) : bean;
    }

    /** Throws an {@link IllegalArgumentException} for a factory that the starter could not reach. */
    static void requireJoining(Transport ofFactory) {
        Assert.isTrue(ofFactory instanceof Joining,
            "a LockstepConnectionFactory is no bean, so it joins no transaction. Make it a bean of its own");
    }

    /** Refuses an application whose sends or listeners could not commit with its rows. */
    public void check() {
        try {
            List<Transport> own = beans.getBeanProvider(ConnectionFactory.class).stream()
                .flatMap(one -> new FactoryLookup(beans).find(one, Optional.empty()).stream()).toList();
            Assert.isTrue(!own.isEmpty(), "no bean is a LockstepConnectionFactory. Remove your ConnectionFactory bean, or define one");
            own.forEach(JmsFactoryDecorator::requireJoining);
            Assert.isTrue(beans.getBeanProvider(JmsListenerEndpointRegistry.class).stream().allMatch(JmsEndpointRegistry.class::isInstance),
                "the listeners of your own JmsListenerEndpointRegistry would get no transaction. Inject the one of @EnableJms instead");
            if (!isRecording) {
                acks().requirePushesIn(Transactor.of(sql().database()));
            }
        } catch (IllegalArgumentException e) {
            throw new IllegalStateException("lockstep.jms.transactional is refused: " + e.getMessage(), e);
        }
    }
}
