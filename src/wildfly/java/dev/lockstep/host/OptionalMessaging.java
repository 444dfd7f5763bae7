package dev.lockstep.host;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jboss.as.server.deployment.Attachments;
import org.jboss.as.server.deployment.DeploymentPhaseContext;
import org.jboss.as.server.deployment.DeploymentUnit;
import org.jboss.as.server.deployment.DeploymentUnitProcessor;
import org.jboss.as.server.deployment.module.ResourceRoot;
import org.jboss.jandex.CompositeIndex;
import org.jboss.jandex.IndexView;
import org.jboss.vfs.VirtualFile;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps the archive's messaging subsystem away from an application that does not use it. The subsystem would make it start and stop with
 * Lockstep, replace its copy of the API, and add a second {@code JMSContext} to its own.
 */
@NullMarked
final class OptionalMessaging implements DeploymentUnitProcessor {
    static final String SUBSYSTEM = "messaging-activemq";

    private static final Pattern DESCRIPTOR = Pattern.compile("(web|web-fragment|jboss-web|ejb-jar|jboss-ejb3|application|.*-jms)\\.xml");

    /** The modules of an EAR share their CDI beans, so there is one decision for all. */
    @Override
    public void deploy(DeploymentPhaseContext phase) {
        DeploymentUnit application = phase.getDeploymentUnit();
        if (application.getParent() != null || application.getName().endsWith("-jms.xml")) {
            return;
        }
        List<DeploymentUnit> modules = application.getAttachmentList(Attachments.SUB_DEPLOYMENTS);
        if (!useOf(Stream.concat(Stream.of(application), modules.stream()).toList()).needsTheServer()) {
            exclude(application);
            // the others have the exclusions of the EAR
            modules.stream().filter(module -> module.hasAttachment(Attachments.EXCLUDED_SUBSYSTEMS)).forEach(OptionalMessaging::exclude);
        }
    }

    private static void exclude(DeploymentUnit unit) {
        Set<String> excluded = new HashSet<>(Objects.requireNonNullElse(unit.getAttachment(Attachments.EXCLUDED_SUBSYSTEMS), Set.of()));
        excluded.add(SUBSYSTEM);
        unit.putAttachment(Attachments.EXCLUDED_SUBSYSTEMS, excluded);
    }

    private static MessagingUse useOf(List<DeploymentUnit> units) {
        List<ResourceRoot> modules = units.stream().map(unit -> unit.getAttachment(Attachments.DEPLOYMENT_ROOT)).toList();
        List<ResourceRoot> all = Stream.concat(modules.stream(),
            units.stream().flatMap(unit -> unit.getAttachmentList(Attachments.RESOURCE_ROOTS).stream())).toList();
        return new MessagingUse(classesOf(all.stream()),
            classesOf(all.stream().filter(root -> modules.contains(root) || root.getRootName().equals("classes"))),
            all.stream().flatMap(OptionalMessaging::descriptorsOf).map(OptionalMessaging::textOf).toList());
    }

    private static IndexView classesOf(Stream<ResourceRoot> roots) {
        return CompositeIndex.create(roots.<IndexView>flatMap(root -> Stream.ofNullable(root.getAttachment(Attachments.ANNOTATION_INDEX)))
            .toList());
    }

    private static Stream<VirtualFile> descriptorsOf(ResourceRoot root) {
        return Stream.of("META-INF", "WEB-INF").flatMap(folder -> root.getRoot().getChild(folder).getChildren().stream())
            .filter(file -> DESCRIPTOR.matcher(file.getName()).matches() && file.isFile());
    }

    private static String textOf(VirtualFile file) {
        try (InputStream content = file.openStream()) {
            return new String(content.readAllBytes(), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
