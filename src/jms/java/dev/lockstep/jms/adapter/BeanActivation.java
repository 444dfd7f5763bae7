package dev.lockstep.jms.adapter;

import dev.lockstep.jms.broker.Provider;
import dev.lockstep.jms.broker.Source;
import dev.lockstep.jms.message.Failures;
import dev.lockstep.jms.message.JmsDestination;
import dev.lockstep.step.StepFailedException;
import dev.lockstep.worker.spi.ApplicationFaults;
import dev.lockstep.worker.spi.ApplicationFaults.Fault;
import dev.lockstep.worker.spi.ApplicationFaults.Kind;
import dev.lockstep.worker.spi.HandlerRegistration;
import jakarta.ejb.EJBException;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSException;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import java.lang.management.ManagementFactory;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import javax.management.JMException;
import javax.management.ObjectName;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A message-driven bean from its activation to its deactivation. A fault fails its deployment. But Payara activates beans before Lockstep
 * runs, and WildFly does not boot at all if one activation fails. Then the fault is reported, and the bean starts as soon as it can.
 */
@NullMarked
final class BeanActivation {
    private final Provider provider;
    private final MessageEndpointFactory beans;
    private final BeanOptions options;
    private final OptionalInt usualConcurrency;
    private final String bean;
    private final ServerTransport transport;
    private final BeanContext context;
    private Runnable stop = () -> { };
    private boolean ended;
    private String logged = "";
    private volatile String renewalFailure = "";
    private volatile long renewalFailedAt;

    BeanActivation(Provider provider, MessageEndpointFactory beans, BeanOptions options, OptionalInt usualConcurrency) {
        this.provider = provider;
        this.beans = beans;
        this.context = new BeanContext(beans);
        this.options = options;
        this.usualConcurrency = usualConcurrency;
        this.bean = beans.getEndpointClass().getName();
        this.transport = (ServerTransport) provider.transport();
    }

    ClassLoader application() {
        return context.application();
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
            report(isAway ? System.Logger.Level.WARNING : System.Logger.Level.ERROR, e, destination);
            if (destination != null) {
                JmsDestination known = destination;
                keepTrying(() -> tryAgain(known));
            } else if (e instanceof InvalidDestinationException && isWildFlyStarting()) {
                keepTrying(this::lookUpAgain);
            }
        }
        options.deployed = true;
        inspectDataSources();
    }

    /** A bean without a transaction is inspected like any code, when it sends in one of its own. */
    private void inspectDataSources() throws ResourceException {
        try {
            if (BeanHandler.isTransacted(beans)) {
                transport.dataSources().inspect(application(), Set.of(beans.getEndpointClass()));
            }
        } catch (NoSuchMethodException e) {
            throw new ResourceException(e);
        }
    }

    synchronized void end() {
        ended = true;
        ApplicationFaults.withdraw(this);
        stop.run();
    }

    private void start(JmsDestination destination) throws JMSException, NoSuchMethodException {
        Source source = options.open(provider, destination, beans.getEndpointClass(), this::notRenewed);
        try {
            boolean sharesPool = usualConcurrency.isEmpty() && !options.hasMaxSession();
            HandlerRegistration handler = new BeanHandler(beans, source, transport, provider.allowed(), context, sharesPool)
                .start(options, usualConcurrency.orElse(BeanOptions.DEFAULT_SESSIONS));
            stop = () -> {
                handler.close();
                source.close();
            };
        } catch (NoSuchMethodException | RuntimeException e) {
            source.close();
            throw e;
        }
    }

    /** During an outage each renewal fails in the same way. */
    private void notRenewed(JMSException failure) {
        long now = System.nanoTime();
        boolean isRepeated = failure.toString().equals(renewalFailure) && now - renewalFailedAt < TimeUnit.MINUTES.toNanos(1);
        renewalFailure = failure.toString();
        renewalFailedAt = now;
        if (!isRepeated) {
            Provider.LOG.log(System.Logger.Level.WARNING, "The subscription of {0} was not renewed: {1}", bean, failure);
        }
    }

    private void keepTrying(BooleanSupplier attempt) {
        Thread thread = Thread.ofPlatform().name("lockstep-jms-activation").daemon().inheritInheritableThreadLocals(false).unstarted(() -> {
            long pauseMillis = 500;
            do {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(pauseMillis));
                pauseMillis = Math.min(pauseMillis + 500, 30_000);
            } while (!attempt.getAsBoolean());
        });
        thread.setContextClassLoader(Thread.currentThread().getContextClassLoader());
        thread.start();
    }

    /** Another deployment may define the destination, and the archive activates beans before its boot has ended. */
    private synchronized boolean lookUpAgain() {
        try {
            return ended || tryAgain(options.resolve());
        } catch (JMSException | RuntimeException reportedAlready) {
            return false;
        }
    }

    private synchronized boolean tryAgain(JmsDestination destination) {
        try {
            if (!ended) {
                start(destination);
                ApplicationFaults.withdraw(this);
                Provider.LOG.log(System.Logger.Level.INFO, "The message-driven bean {0} has started now", bean);
            }
            return true;
        } catch (JMSException | NoSuchMethodException | RuntimeException e) {
            report(System.Logger.Level.WARNING, e, destination);
            return false;
        }
    }

    private void report(System.Logger.Level level, Exception failure, @Nullable JmsDestination destination) {
        if (!logged.equals(why(failure))) {
            logged = why(failure);
            Throwable cause = failure.getCause();
            if (cause != null && Failures.isBeforeStart(cause)) {
                Provider.LOG.log(System.Logger.Level.INFO, "The message-driven bean {0} waits for Lockstep to start", bean);
            } else {
                Provider.LOG.log(level, logged);
            }
            ApplicationFaults.withdraw(this);
            ApplicationFaults.report(this, new Fault(Kind.CANNOT_START, bean, destination == null ? null : destination.queue(), logged));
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
