package dev.lockstep.jms.adapter;

import dev.lockstep.jms.broker.Provider;
import dev.lockstep.jms.broker.Source;
import dev.lockstep.jms.message.JmsDestination;
import dev.lockstep.step.StepFailedException;
import dev.lockstep.worker.spi.HandlerRegistration;
import jakarta.ejb.EJBException;
import jakarta.jms.JMSException;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import java.lang.management.ManagementFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import javax.management.JMException;
import javax.management.ObjectName;
import org.jspecify.annotations.NullMarked;

/**
 * A message-driven bean from its activation to its deactivation. A fault fails its deployment. But Payara activates beans before Lockstep
 * runs, and WildFly does not boot at all if one activation fails. Then the fault is logged, and the bean starts as soon as it can.
 */
@NullMarked
final class BeanActivation {
    private final Provider provider;
    private final MessageEndpointFactory beans;
    private final BeanOptions options;
    private final int usualConcurrency;
    private final String bean;
    private Runnable stop = () -> { };
    private boolean ended;
    private String logged = "";

    BeanActivation(Provider provider, MessageEndpointFactory beans, BeanOptions options, int usualConcurrency) {
        this.provider = provider;
        this.beans = beans;
        this.options = options;
        this.usualConcurrency = usualConcurrency;
        this.bean = beans.getEndpointClass().getName();
    }

    synchronized void begin() throws ResourceException {
        JmsDestination destination = null;
        try {
            options.requireValid();
            // only this thread knows the JNDI names of the application
            destination = options.resolve();
            if (destination.queue().matches("DLQ|ExpiryQueue")) {
                Provider.LOG.log(System.Logger.Level.WARNING, "The message-driven bean {0} reads {1}, where Lockstep puts nothing: failed"
                    + " and expired messages are dead letters of their own queue", bean, destination);
            }
            start(destination);
        } catch (JMSException | ResourceException | NoSuchMethodException | RuntimeException e) {
            boolean isAway = e.getCause() instanceof EJBException || e.getCause() instanceof StepFailedException;
            if (!isAway && !options.deployed && !isWildFlyStarting()) {
                options.refused = true;
                throw new ResourceException(why(e), e);
            }
            log(isAway ? System.Logger.Level.WARNING : System.Logger.Level.ERROR, e);
            if (destination != null) {
                keepTrying(destination);
            }
        }
        options.deployed = true;
    }

    synchronized void end() {
        ended = true;
        stop.run();
    }

    private void start(JmsDestination destination) throws JMSException, NoSuchMethodException {
        Source source = options.open(provider, destination, beans.getEndpointClass(), failure ->
            Provider.LOG.log(System.Logger.Level.WARNING, "The subscription of {0} was not renewed: {1}", bean, failure));
        try {
            HandlerRegistration handler = new BeanHandler(beans, source, (ServerTransport) provider.transport(), provider.allowed())
                .start(options, usualConcurrency);
            stop = () -> {
                handler.close();
                source.close();
            };
        } catch (NoSuchMethodException | RuntimeException e) {
            source.close();
            throw e;
        }
    }

    private void keepTrying(JmsDestination destination) {
        Thread thread = new Thread(null, () -> {
            long pauseMillis = 500;
            do {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(pauseMillis));
                pauseMillis = Math.min(pauseMillis + 500, 30_000);
            } while (!tryAgain(destination));
        }, "lockstep-jms-activation", 0, false);
        thread.setDaemon(true);
        thread.start();
    }

    private synchronized boolean tryAgain(JmsDestination destination) {
        try {
            if (!ended) {
                start(destination);
            }
            return true;
        } catch (JMSException | NoSuchMethodException | RuntimeException e) {
            log(System.Logger.Level.WARNING, e);
            return false;
        }
    }

    private void log(System.Logger.Level level, Exception failure) {
        if (!logged.equals(why(failure))) {
            logged = why(failure);
            Provider.LOG.log(level, logged);
        }
    }

    private String why(Exception failure) {
        return "the message-driven bean " + bean + " cannot start: " + BeanOptions.reworded(String.valueOf(failure.getMessage()));
    }

    /** Whether it boots or resumes. */
    private static boolean isWildFlyStarting() {
        try {
            ObjectName server = new ObjectName("jboss.as:management-root=server");
            return "starting".equals(ManagementFactory.getPlatformMBeanServer().getAttribute(server, "serverState"))
                || !"RUNNING".equals(ManagementFactory.getPlatformMBeanServer().getAttribute(server, "suspendState"));
        } catch (JMException | RuntimeException onAnotherServer) {
            return false;
        }
    }
}
