package dev.lockstep.jms.wildfly;

import java.lang.reflect.Field;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jboss.as.server.deployment.AttachmentKey;
import org.jboss.dmr.ModelNode;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What WildFly's messaging subsystem keeps private. Another version may keep it elsewhere, and definitions would go to Artemis unseen. */
@NullMarked
final class MessagingInternals {
    private static final String PACKAGE = "org.wildfly.extension.messaging.activemq.deployment.";
    private static final String DESTINATION = "JMSDestinationDefinitionInjectionSource";
    private static final String FACTORY = "JMSConnectionFactoryDefinitionInjectionSource";
    /** What {@link DeclaredResources} reads of objects, with the types that it expects. */
    private static final Map<String, Map<String, Class<?>>> FIELDS = Map.of(
        DESTINATION, Map.of("resourceAdapter", String.class, "properties", Map.class, "destinationName", String.class,
            "interfaceName", String.class),
        FACTORY, Map.of("resourceAdapter", String.class, "properties", Map.class, "password", String.class, "clientId", String.class,
            "interfaceName", String.class, "transactional", boolean.class),
        "ParseResult", Map.of("queues", List.class, "topics", List.class),
        "JmsDestination", Map.of("name", String.class, "destination", ModelNode.class));

    private MessagingInternals() {
    }

    /** Throws unless this server has them all. */
    static void requireFields() {
        FIELDS.forEach((owner, fields) -> fields.forEach((name, expected) -> requireField(type(owner), name, expected)));
        requireField(type("MessagingAttachments"), "PARSE_RESULT", AttachmentKey.class);
    }

    static void requireField(Class<?> owner, String name, Class<?> expected) {
        Class<?> found = find(owner, name).getType();
        if (!expected.isAssignableFrom(found)) {
            throw unknownServer("has the type " + found.getSimpleName() + " for " + owner.getSimpleName() + "." + name, null);
        }
    }

    static boolean definesDestination(Object source) {
        return type(DESTINATION).isInstance(source);
    }

    static boolean definesFactory(Object source) {
        return type(FACTORY).isInstance(source);
    }

    /** Where a deployment has its {@code *-jms.xml}. */
    static AttachmentKey<?> parsedFiles() {
        return (AttachmentKey<?>) field(type("MessagingAttachments"), null, "PARSE_RESULT");
    }

    /** An empty text for null. */
    static Object field(Object owner, String name) {
        return field(owner.getClass(), owner, name);
    }

    private static Object field(Class<?> type, @Nullable Object owner, String name) {
        try {
            return Objects.requireNonNullElse(find(type, name).get(owner), "");
        } catch (IllegalAccessException e) {
            throw unknownServer("hides " + type.getSimpleName() + "." + name, e);
        }
    }

    private static Field find(Class<?> type, String name) {
        Field field = Stream.of(type, type.getSuperclass()).flatMap(one -> Stream.of(one.getDeclaredFields()))
            .filter(one -> one.getName().equals(name)).findFirst()
            .orElseThrow(() -> unknownServer("lacks " + type.getSimpleName() + "." + name, null));
        field.setAccessible(true);
        return field;
    }

    private static Class<?> type(String name) {
        try {
            return Class.forName(PACKAGE + name);
        } catch (ClassNotFoundException e) {
            throw unknownServer("lacks " + name, e);
        }
    }

    private static RuntimeException unknownServer(String difference, @Nullable Exception cause) {
        return new UnsupportedOperationException("Lockstep's Jakarta Messaging (the extension dev.lockstep.jms) is made for "
            + WildFlyVersion.SUPPORTED + ", and this server " + difference, cause);
    }
}
