package dev.lockstep.schedule;

import dev.lockstep.platform.error.LogText;
import dev.lockstep.step.Ack;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A schedule that code has declared and that still runs, although no instance leases it. Its application may only be down, or may have been
 * replaced by a version with another name. Only a person can tell, so nothing deletes it.
 *
 * @param consumerGroup the group that it was declared for; null if that is not known
 * @param declaredBy the deployment; null for an application outside the server
 * @param advice what has happened and what to do, for a log or a page
 */
@NullMarked
public record AbandonedSchedule(String name, String queue, @Nullable String consumerGroup, @Nullable String declaredBy, String advice) {
    static AbandonedSchedule of(String name, String queue, String group, boolean overlap, @Nullable String deployment,
            Optional<String> owner) {
        // an application outside the server names its group only if runs must not overlap
        boolean knowsGroup = deployment != null || !overlap || !group.equals(Ack.QUEUE_MODE);
        return new AbandonedSchedule(name, queue, knowsGroup ? group : null, deployment, LogText.of("The schedule " + name + " still"
            + " exists for the queue " + queue + ", but no running instance of " + owner.orElse("its application") + " declares it. It runs"
            + " whenever no declared schedule has the same queue, partition and group. If"
            + " that application is gone, or has been replaced by a new version, remove the schedule with " + deleteRequestFor(name) + ". "
            + adviceOnStableName(deployment)));
    }

    /** The call that deletes a schedule. */
    static String deleteRequestFor(String name) {
        return "DELETE /api/v1/schedules/" + URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /** The owner is {@code application/module} for discovered handlers, and otherwise the class of the bean that registers them. */
    private static String adviceOnStableName(@Nullable String deployment) {
        String start = "A new version removes such schedules itself if it keeps ";
        String unique = " The name must be unique, because two applications with one name would delete each other's schedules.";
        if (deployment == null) {
            return start + "its spring.application.name." + unique;
        }
        if (!deployment.contains("/")) {
            return start + "the name of its HandlerDeployment class." + unique;
        }
        return start + "its name, which is that of its file unless web.xml has a <module-name> (and an EAR an <application-name>)." + unique
            + " It also sets the default context root and the java:global names.";
    }

    boolean feeds(String readQueue, String group) {
        return queue.equals(readQueue) && (consumerGroup == null || consumerGroup.equals(group));
    }
}
