package dev.lockstep.worker.spi;

import dev.lockstep.worker.spi.ApplicationFaults.Fault;
import dev.lockstep.worker.spi.ApplicationFaults.Kind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Connects the deployments that have handlers with Lockstep's own, in whatever order they start. Only Lockstep's runtime and
 * {@link HandlerDeployment} call its methods.
 */
public abstract class HandlerHost implements Workers {
    private static final System.Logger LOG = System.getLogger(HandlerHost.class.getName());
    /** Static, so there is one for each class loader, and thus for each Lockstep. */
    private static final Map<HandlerDeployment, List<DeployedHandler>> DEPLOYED = new HashMap<>();
    private static HandlerHost open;

    /** Registers a deployment's handlers. They take messages once their application has started. */
    protected abstract void deploy(HandlerDeployment deployment, List<DeployedHandler> handlers);

    /** Stops a deployment's handlers and removes them. */
    protected abstract void undeploy(HandlerDeployment deployment);

    /**
     * Lockstep's runtime has started. Registers the deployments that started before it. If one is refused, its handlers do not run, and
     * the log says why.
     */
    protected void open() {
        Map<HandlerDeployment, List<DeployedHandler>> earlier;
        synchronized (DEPLOYED) {
            open = this;
            earlier = Map.copyOf(DEPLOYED);
        }
        earlier.forEach((deployment, handlers) -> {
            try {
                deploy(deployment, handlers);
            } catch (RuntimeException e) {
                String message = "Handlers of a deployment that started before Lockstep do not work: " + e.getMessage();
                LOG.log(System.Logger.Level.ERROR, message);
                handlers.forEach(handler -> ApplicationFaults.report(deployment,
                    new Fault(Kind.CANNOT_START, handler.type().getName(), handler.options().queue(), message)));
            }
        });
    }

    /** Lockstep's runtime has stopped all handlers and is about to end. */
    protected void close() {
        synchronized (DEPLOYED) {
            open = null;
        }
    }

    /** The name that owns the schedules of a deployment. */
    protected static String nameOf(HandlerDeployment deployment) {
        return deployment.deploymentName();
    }

    /** The queues that a deployment declares. */
    protected static List<QueueDefinition> queuesOf(HandlerDeployment deployment) {
        return deployment.queues();
    }

    /** A class loader of the application that a deployment belongs to. */
    protected static ClassLoader classLoaderOf(HandlerDeployment deployment) {
        return deployment.applicationLoader();
    }

    /** Removes a deployment whose application has failed to start. */
    protected static void discard(HandlerDeployment deployment) {
        leave(deployment);
    }

    static List<HandlerDeployment> deployments() {
        synchronized (DEPLOYED) {
            return List.copyOf(DEPLOYED.keySet());
        }
    }

    static List<Class<?>> handlerTypes() {
        synchronized (DEPLOYED) {
            return DEPLOYED.values().stream().flatMap(List::stream).<Class<?>>map(DeployedHandler::type).toList();
        }
    }

    static void enter(HandlerDeployment deployment, List<DeployedHandler> handlers) {
        HandlerHost host;
        synchronized (DEPLOYED) {
            DEPLOYED.put(deployment, handlers);
            host = open;
        }
        if (host != null) {
            deployOn(host, deployment, handlers);
        }
    }

    private static void deployOn(HandlerHost host, HandlerDeployment deployment, List<DeployedHandler> handlers) {
        try {
            host.deploy(deployment, handlers);
        } catch (RuntimeException e) {
            synchronized (DEPLOYED) {
                DEPLOYED.remove(deployment);
            }
            ApplicationFaults.withdraw(deployment);
            throw e;
        }
    }

    static void leave(HandlerDeployment deployment) {
        HandlerHost host;
        synchronized (DEPLOYED) {
            DEPLOYED.remove(deployment);
            host = open;
        }
        ApplicationFaults.withdraw(deployment);
        if (host != null) {
            host.undeploy(deployment);
        }
    }

    static Workers workers() {
        synchronized (DEPLOYED) {
            if (open == null) {
                throw new IllegalStateException("Lockstep is not running");
            }
            return open;
        }
    }
}
