package dev.lockstep.jms.wildfly;

import java.lang.reflect.Field;
import java.util.Objects;
import java.util.stream.Stream;
import org.jboss.as.server.deployment.AttachmentKey;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What WildFly's messaging subsystem keeps private. Another version may keep it elsewhere, and definitions would go to Artemis unseen. */
@NullMarked
final class MessagingInternals {
    private static final String MAJOR_VERSION = "39";
    private static final String PACKAGE = "org.wildfly.extension.messaging.activemq.deployment.";

    private MessagingInternals() {
    }

    static void requireKnownServer() {
        requireKnown(type("MessagingAttachments").getPackage().getImplementationVersion());
    }

    static void requireKnown(@Nullable String version) {
        if (version == null || !version.startsWith(MAJOR_VERSION + ".")) {
            throw unknownServer("has the version " + Objects.requireNonNullElse(version, "unknown"), null);
        }
    }

    static boolean definesDestination(Object source) {
        return type("JMSDestinationDefinitionInjectionSource").isInstance(source);
    }

    static boolean definesFactory(Object source) {
        return type("JMSConnectionFactoryDefinitionInjectionSource").isInstance(source);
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
            Field field = Stream.of(type, type.getSuperclass()).flatMap(one -> Stream.of(one.getDeclaredFields()))
                .filter(one -> one.getName().equals(name)).findFirst().orElseThrow(() -> new NoSuchFieldException(name));
            field.setAccessible(true);
            return Objects.requireNonNullElse(field.get(owner), "");
        } catch (ReflectiveOperationException e) {
            throw unknownServer("lacks " + type.getSimpleName() + "." + name, e);
        }
    }

    private static Class<?> type(String name) {
        try {
            return Class.forName(PACKAGE + name);
        } catch (ClassNotFoundException e) {
            throw unknownServer("lacks " + name, e);
        }
    }

    private static RuntimeException unknownServer(String difference, @Nullable Exception cause) {
        return new UnsupportedOperationException("Lockstep's Jakarta Messaging (the extension dev.lockstep.jms) needs WildFly "
            + MAJOR_VERSION + ", and this server " + difference, cause);
    }
}
