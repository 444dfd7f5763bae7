package dev.lockstep.worker;

import dev.lockstep.internal.SharedGroups;
import dev.lockstep.platform.deployment.ApplicationStart;
import dev.lockstep.worker.spi.HandlerDeployment;
import dev.lockstep.worker.spi.QueueHandler;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps two {@link QueueHandler} classes of one application out of the same group, also in different modules of an EAR. Message-driven
 * beans compete as their specification says.
 */
@NullMarked
final class HandlerGroups {
    private record Part(ApplicationStart application, List<HandlerPlan> handlers) {
    }

    private final Map<HandlerDeployment, Part> parts = new HashMap<>();

    /** Throws an {@link IllegalStateException}, and adds nothing, if a group would be shared. */
    synchronized void add(HandlerDeployment deployment, ApplicationStart application, List<Worker> workers) {
        Part added = new Part(application,
            workers.stream().filter(worker -> worker.type().isAnnotationPresent(QueueHandler.class)).map(Worker::plan).toList());
        SharedGroups groups = new SharedGroups("class");
        Stream.concat(parts.values().stream().filter(other -> other.application().isOfSameApplication(application)), Stream.of(added))
            .flatMap(part -> part.handlers().stream())
            .forEach(plan -> groups.add(plan.queue(), plan.group(), plan.name(), "the handler " + plan.name()));
        groups.requireNone();
        parts.put(deployment, added);
    }

    synchronized void remove(HandlerDeployment deployment) {
        parts.remove(deployment);
    }
}
