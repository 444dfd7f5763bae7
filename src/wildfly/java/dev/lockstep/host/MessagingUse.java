package dev.lockstep.host;

import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jboss.jandex.AnnotationInstance;
import org.jboss.jandex.AnnotationTarget;
import org.jboss.jandex.ClassInfo;
import org.jboss.jandex.IndexView;
import org.jboss.jandex.Type;
import org.jspecify.annotations.NullMarked;

/**
 * Tells from an application's content whether it uses the server's Jakarta Messaging.
 *
 * @param classes all its classes
 * @param ownClasses those outside its libraries. Many libraries can use the API, but do not need it
 * @param descriptors the texts of its deployment descriptors
 */
@NullMarked
record MessagingUse(IndexView classes, IndexView ownClasses, List<String> descriptors) {
    private static final String API = "jakarta.jms.";
    private static final List<String> FACTORIES = List.of("ConnectionFactory", "QueueConnectionFactory", "TopicConnectionFactory");
    private static final Pattern COMMENT = Pattern.compile("(?s)<!--.*?-->");
    private static final Pattern BEAN = Pattern.compile("<(\\w+:)?message-driven[\\s>]");
    private static final Pattern RESOURCE =
        Pattern.compile("-type>\\s*jakarta\\.jms\\.|<(\\w+:)?(jms-destination|jms-connection-factory|messaging-deployment)[\\s>]");

    boolean needsTheServer() {
        return hasBeans() || !producesContext() && (descriptorsMatch(RESOURCE) || injectsResources() || injectsServersContext()
            || !hasClient() && (definesResources() || callsTheApi()));
    }

    private boolean hasBeans() {
        return annotated("jakarta.ejb.MessageDriven").findAny().isPresent() || descriptorsMatch(BEAN);
    }

    private boolean producesContext() {
        return annotated("jakarta.enterprise.inject.Produces").anyMatch(this::isDefaultContext);
    }

    /** A CDI extension may add a context of the application's own client, which cannot be read from its class. */
    private boolean injectsServersContext() {
        return injectionPoints("jakarta.inject.Inject").anyMatch(this::isDefaultContext)
            && (!hasClient() || classes.getAllKnownImplementors("jakarta.enterprise.inject.spi.Extension").isEmpty());
    }

    private boolean definesResources() {
        return Stream.of("JMSDestinationDefinition", "JMSConnectionFactoryDefinition")
            .flatMap(name -> Stream.concat(annotated(API + name), annotated(API + name + "s"))).findAny().isPresent();
    }

    private boolean injectsResources() {
        return injectionPoints("jakarta.annotation.Resource").anyMatch(point -> typeOf(point).startsWith(API));
    }

    /** Code that only handles messages or exceptions needs no more than the API. */
    private boolean callsTheApi() {
        return calls(FACTORIES) || calls(List.of("JMSContext", "Session"))
            || !hasApi() && calls(List.of("Message", "TextMessage", "JMSException"));
    }

    private boolean calls(List<String> types) {
        return types.stream().anyMatch(name -> !ownClasses.getKnownUsers(API + name).isEmpty());
    }

    private boolean hasApi() {
        return classes.getClassByName(API + "ConnectionFactory") != null;
    }

    /** Whether it brings its own JMS client. The API alone is a packaging mistake, and a factory alone is a wrapper such as Spring's. */
    private boolean hasClient() {
        return hasApi() && FACTORIES.stream().anyMatch(name -> !classes.getAllKnownImplementors(API + name).isEmpty());
    }

    private boolean descriptorsMatch(Pattern element) {
        return descriptors.stream().map(text -> COMMENT.matcher(text).replaceAll("")).anyMatch(element.asPredicate());
    }

    private Stream<AnnotationTarget> annotated(String annotation) {
        return classes.getAnnotations(annotation).stream().map(AnnotationInstance::target);
    }

    private Stream<AnnotationTarget> injectionPoints(String annotation) {
        return annotated(annotation).flatMap(target -> target.kind() == AnnotationTarget.Kind.METHOD
            ? target.asMethod().parameters().stream() : Stream.of(target));
    }

    private boolean isDefaultContext(AnnotationTarget member) {
        return typeOf(member).equals(API + "JMSContext")
            && (member.hasDeclaredAnnotation("jakarta.enterprise.inject.Default") || !hasQualifier(member.declaredAnnotations()));
    }

    /** {@code @Named} and {@code @Any} leave a bean the default one. */
    private boolean hasQualifier(Collection<AnnotationInstance> annotations) {
        return annotations.stream().map(AnnotationInstance::name).filter(name -> !name.toString().startsWith("jakarta."))
            .<ClassInfo>flatMap(name -> Stream.ofNullable(classes.getClassByName(name)))
            .anyMatch(type -> type.hasDeclaredAnnotation("jakarta.inject.Qualifier"));
    }

    private static String typeOf(AnnotationTarget member) {
        return switch (member.kind()) {
            case FIELD -> nameOf(member.asField().type());
            case METHOD -> nameOf(member.asMethod().returnType());
            case METHOD_PARAMETER -> nameOf(member.asMethodParameter().type());
            default -> "";
        };
    }

    private static String nameOf(Type type) {
        return type.name().toString();
    }
}
