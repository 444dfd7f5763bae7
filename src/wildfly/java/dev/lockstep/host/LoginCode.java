package dev.lockstep.host;

import java.util.List;
import java.util.stream.Stream;
import org.jboss.as.server.deployment.Attachments;
import org.jboss.as.server.deployment.DeploymentUnit;
import org.jboss.as.server.deployment.annotation.CompositeIndex;
import org.jboss.as.web.common.WarMetaData;
import org.jboss.jandex.AnnotationTarget;
import org.jboss.jandex.DotName;
import org.jspecify.annotations.NullMarked;

/**
 * What the classes of a WAR contain for logging callers in.
 *
 * @param hasMechanism an {@code HttpAuthenticationMechanism} of Jakarta Security
 * @param hasModule a module of Jakarta Authentication, other than Soteria's
 * @param hasSoteria its own copy of the implementation of Jakarta Security
 */
@NullMarked
record LoginCode(boolean hasMechanism, boolean hasModule, boolean hasSoteria) {
    static final String SOTERIA = "org.glassfish.soteria.";

    private static final String MECHANISMS = "jakarta.security.enterprise.authentication.mechanism.http.";
    private static final String MECHANISM = MECHANISMS + "HttpAuthenticationMechanism";
    private static final String MODULES = "jakarta.security.auth.message.";

    /** A WAR sees its own classes and those of its EAR, but not those of another WAR. */
    static LoginCode of(DeploymentUnit war) {
        Stream<DeploymentUnit> shared = Stream.ofNullable(war.getParent())
            .flatMap(ear -> Stream.concat(Stream.of(ear), ear.getAttachmentList(Attachments.SUB_DEPLOYMENTS).stream()))
            .filter(part -> !part.hasAttachment(WarMetaData.ATTACHMENT_KEY));
        List<CompositeIndex> classes = Stream.concat(Stream.of(war), shared)
            .flatMap(part -> Stream.ofNullable(part.getAttachment(Attachments.COMPOSITE_ANNOTATION_INDEX))).toList();
        return new LoginCode(classes.stream().anyMatch(LoginCode::hasMechanism), classes.stream().anyMatch(LoginCode::hasModule),
            classes.stream().anyMatch(LoginCode::hasSoteria));
    }

    private static boolean hasMechanism(CompositeIndex classes) {
        return hasImplementation(classes, MECHANISM) || producesMechanism(classes) || Stream.of("Basic", "Form", "CustomForm", "OpenId")
            .map(kind -> DotName.createSimple(MECHANISMS + kind + "AuthenticationMechanismDefinition"))
            .anyMatch(definition -> !classes.getAnnotations(definition).isEmpty());
    }

    private static boolean producesMechanism(CompositeIndex classes) {
        return classes.getAnnotations(DotName.createSimple("jakarta.enterprise.inject.Produces")).stream()
            .filter(producer -> producer.target().kind() == AnnotationTarget.Kind.METHOD)
            .anyMatch(producer -> producer.target().asMethod().returnType().name().toString().equals(MECHANISM));
    }

    private static boolean hasModule(CompositeIndex classes) {
        return Stream.of("module.ServerAuthModule", "config.ServerAuthContext", "config.AuthConfigProvider")
            .anyMatch(type -> hasImplementation(classes, MODULES + type));
    }

    static boolean hasSoteria(CompositeIndex classes) {
        return classes.getClassByName(DotName.createSimple(SOTERIA + "cdi.CdiExtension")) != null;
    }

    /** Those in a copy of the API or of Soteria are not the application's. */
    private static boolean hasImplementation(CompositeIndex classes, String type) {
        return classes.getAllKnownImplementors(DotName.createSimple(type)).stream().map(implementation -> implementation.name().toString())
            .anyMatch(name -> !name.startsWith(SOTERIA) && !name.startsWith("jakarta."));
    }
}
