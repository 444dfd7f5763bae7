package dev.lockstep.jms.message;

import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import dev.lockstep.testing.Programs;
import jakarta.jms.JMSException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InvalidClassException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A JVM has one {@code jdk.serialFilter} for its life, so each case starts its own. */
class SerialFilterTest {
    private static final String OF_WILDFLY = "maxbytes=10485760;maxdepth=128;maxarray=100000;maxrefs=300000";

    @Test
    void theDefaultOfWildFlyLimitsOtherStreamsButNoMessage() {
        assertLinesMatch(List.of("array read", ".*Parcel is not among the allowedClasses.*", "stream refused"), outputWith(OF_WILDFLY));
    }

    @Test
    void anyOtherFilterLimitsMessagesToo() {
        assertLinesMatch(List.of("byte\\[] .*jdk.serialFilter.*", ".*Parcel is not among the allowedClasses.*", "stream refused"),
            outputWith(OF_WILDFLY + ";!com.example.*"));
    }

    private static List<String> outputWith(String filter) {
        return Programs.assertSucceeds(Path.of(System.getProperty("java.home"), "bin", "java"), "-Djdk.serialFilter=" + filter, "-cp",
            System.getProperty("java.class.path"), Reader.class.getName()).lines().filter(line -> !line.startsWith("Picked up")).toList();
    }

    record Parcel() implements Serializable {}

    static final class Reader {
        public static void main(String[] arguments) throws Exception {
            for (Serializable body : List.<Serializable>of(new byte[100_001], new Parcel())) {
                try {
                    new AllowedClasses("").read(serialized(body), false);
                    System.out.println("array read");
                } catch (JMSException e) {
                    System.out.println(e.getMessage());
                }
            }
            try (ObjectInputStream other = new ObjectInputStream(new ByteArrayInputStream(serialized(new byte[100_001])))) {
                other.readObject();
            } catch (InvalidClassException e) {
                System.out.println("stream refused");
            }
        }

        private static byte[] serialized(Serializable body) throws IOException {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
                out.writeObject(body);
            }
            return bytes.toByteArray();
        }
    }
}
