package dev.lockstep.spring.internal.jms;

import dev.lockstep.client.internal.PoolTurn;
import dev.lockstep.spring.internal.listener.ListenerPool;
import dev.lockstep.spring.internal.listener.ListenerTurns;
import dev.lockstep.spring.internal.listener.PoolDivision.Demand;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.lang.reflect.Method;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.springframework.jms.listener.AbstractMessageListenerContainer;
import org.springframework.jms.listener.DefaultMessageListenerContainer;
import org.springframework.util.ReflectionUtils;

/** The part of one JMS container in the {@link ListenerPool}. */
@NullMarked
record JmsTurns(PoolTurn.Source source, BooleanSupplier isRunning) {
    static JmsTurns of(String listener, AbstractMessageListenerContainer container, ListenerTurns turns) {
        return new JmsTurns(hasManager(container) ? () -> PoolTurn.RESERVED : turns.of(listener), container::isRunning);
    }

    /** A simple container does not tell its concurrency. */
    static Demand demandOf(AbstractMessageListenerContainer container) {
        return new Demand(container instanceof DefaultMessageListenerContainer polling ? polling.getMaxConcurrentConsumers() : 1,
            hasManager(container));
    }

    /** Such a container begins its transaction before it receives, so it cannot take turns. Spring's getter is protected. */
    private static boolean hasManager(AbstractMessageListenerContainer container) {
        Method getter = ReflectionUtils.findMethod(container.getClass(), "getTransactionManager");
        if (getter == null) {
            return false;
        }
        ReflectionUtils.makeAccessible(getter);
        return ReflectionUtils.invokeMethod(getter, container) != null;
    }

    PoolTurn ask() {
        return source.ask();
    }

    /** The session renews the lease meanwhile. False if the container has stopped during the wait, or the message has expired. */
    boolean await(PoolTurn turn, Message message) throws JMSException {
        if (turn.hasBegun()) {
            return true;
        }
        long expiration = message.getJMSExpiration();
        return turn.await(isRunning) && (expiration <= 0 || System.currentTimeMillis() < expiration);
    }
}
