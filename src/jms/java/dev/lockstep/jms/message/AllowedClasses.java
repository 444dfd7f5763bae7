package dev.lockstep.jms.message;

import jakarta.jms.JMSException;
import jakarta.jms.MessageFormatException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.io.ObjectStreamClass;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Deserializes the bodies of {@code ObjectMessage}s, with the class loader of the calling application, if all their classes are allowed.
 */
@NullMarked
public final class AllowedClasses {
    private static final String OF_THE_JDK =
        "java.lang.*;java.util.*;java.time.*;java.math.*;java.net.URI;java.sql.Date;java.sql.Time;java.sql.Timestamp";
    private static final String DESTINATIONS = Stream.of("JmsDestination", "JmsQueue", "JmsTopic", "Destinations$Passing*")
        .map(name -> Destinations.class.getPackageName() + "." + name).collect(Collectors.joining(";"));
    /** A hash table may be longer than its serialized form. */
    private static final int ELEMENTS_PER_BYTE = 16;
    /** The {@code jdk.serialFilter} of WildFly's start script. Nobody has chosen it for messages, and it rejects ordinary bodies. */
    private static final String DEFAULT_OF_WILDFLY = "maxbytes=10485760;maxdepth=128;maxarray=100000;maxrefs=300000";

    private final ObjectInputFilter filter;

    /** @param patterns of {@link ObjectInputFilter}, such as {@code com.example.**}, with commas or semicolons between them */
    public AllowedClasses(String patterns) {
        filter = ObjectInputFilter.Config.createFilter(
            "maxdepth=100;" + DESTINATIONS + ";" + patterns.replaceAll("[,\\s]+", ";") + ";" + OF_THE_JDK + ";!*");
    }

    /** @param isOwn whether this program has serialized the bytes itself */
    Serializable read(byte[] bytes, boolean isOwn) throws JMSException {
        List<String> refused = new ArrayList<>();
        try (ObjectInputStream in = new ApplicationStream(bytes)) {
            ObjectInputFilter ofJvm = in.getObjectInputFilter();
            boolean heedsJvm = ofJvm != null && !ofJvm.toString().equals(DEFAULT_OF_WILDFLY);
            if (!isOwn) {
                in.setObjectInputFilter(part -> {
                    if (part.arrayLength() > (long) ELEMENTS_PER_BYTE * bytes.length || rejects(filter, part)) {
                        refused.add(nameOf(part) + " is not among the allowedClasses of an ObjectMessage, or is too deep or too long."
                            + " In the archive and the image, LOCKSTEP_JMS_ALLOWED_CLASSES names them, and for the Spring starter's"
                            + " factory lockstep.jms.allowed-classes");
                    } else if (heedsJvm && rejects(ofJvm, part)) {
                        refused.add(nameOf(part) + " in an ObjectMessage is rejected by the JVM's filter, which jdk.serialFilter sets");
                    } else {
                        return ObjectInputFilter.Status.ALLOWED;
                    }
                    return ObjectInputFilter.Status.REJECTED;
                });
            }
            return (Serializable) in.readObject();
        } catch (IOException | ClassNotFoundException e) {
            throw Failures.because(
                new MessageFormatException(refused.isEmpty() ? "the ObjectMessage cannot be read: " + e : refused.getFirst()), e);
        }
    }

    private static boolean rejects(ObjectInputFilter filter, ObjectInputFilter.FilterInfo part) {
        return filter.checkInput(part) == ObjectInputFilter.Status.REJECTED;
    }

    private static String nameOf(ObjectInputFilter.FilterInfo part) {
        return part.serialClass() == null ? "an object" : part.serialClass().getTypeName();
    }

    private static final class ApplicationStream extends ObjectInputStream {
        ApplicationStream(byte[] bytes) throws IOException {
            super(new ByteArrayInputStream(bytes));
        }

        @Override
        protected Class<?> resolveClass(ObjectStreamClass type) throws IOException, ClassNotFoundException {
            try {
                return Class.forName(type.getName(), false, Thread.currentThread().getContextClassLoader());
            } catch (ClassNotFoundException primitiveOrMissing) {
                return super.resolveClass(type);
            }
        }
    }
}
