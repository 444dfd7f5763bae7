package dev.lockstep.versions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.lockstep.testing.WildFlyDownload;
import io.opentelemetry.sdk.metrics.SdkMeterProvider;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.asm.ClassReader;
import org.springframework.asm.Type;

/** Lockstep is compiled with a newer Jackson and OpenTelemetry than a server or an application may give it. */
@Tag("release")
class OldestLibrariesIT {
    private static final String LIBRARIES = "(com/fasterxml/jackson|io/opentelemetry)/.*";
    private static final int CLASS_TAG = 7;
    private static final Set<Integer> MEMBER_TAGS = Set.of(9, 10, 11);

    @Test
    void usesOnlyWhatTheOldestWildFlyHas() throws Exception {
        try (URLClassLoader oldest = librariesOfTheOldestWildFly()) {
            for (String name : List.of("classes", "api", "client", "jms", "spring-boot-starter", "testkit")) {
                Path jar = Path.of(System.getProperty("test.war")).resolveSibling("lockstep-" + name + ".jar");
                assertEquals(List.of(), missing(jar, LIBRARIES, oldest), name);
            }
            assertFalse(missing(jarOf(ObjectMapper.class), LIBRARIES, oldest).isEmpty(), "today's Jackson has more");
        }
    }

    /** Gradle takes the highest version that is asked for, so an application can get the starter's API with Spring Boot's SDK. */
    @ParameterizedTest
    @ValueSource(classes = {Resource.class, SdkTracerProvider.class, SdkMeterProvider.class})
    void theSdkOfSpringBootLinksToTheApiOfTheStarter(Class<?> part) throws Exception {
        assertEquals(List.of(), missing(jarOf(part), "io/opentelemetry/(api|context)/(?!incubator).*", part.getClassLoader()));
    }

    private static Path jarOf(Class<?> type) throws URISyntaxException {
        return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    }

    private static URLClassLoader librariesOfTheOldestWildFly() throws IOException {
        List<URL> jars = new ArrayList<>();
        try (Stream<Path> files = Files.walk(WildFlyDownload.OLDEST.home().resolve("modules"))) {
            for (Path jar : files.filter(file -> file.getFileName().toString().matches("(jackson|opentelemetry)-.*\\.jar")).toList()) {
                jars.add(jar.toUri().toURL());
            }
        }
        return new URLClassLoader(jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    }

    /** The matching types and members that a jar uses, and the loader lacks. */
    private static List<Link> missing(Path jar, String types, ClassLoader loader) throws IOException {
        Set<Link> links = new HashSet<>();
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            for (ZipEntry entry : zip.stream().filter(one -> one.getName().endsWith(".class")).toList()) {
                try (InputStream bytes = zip.getInputStream(entry)) {
                    readConstantPool(new ClassReader(bytes), links);
                }
            }
        }
        links.removeIf(link -> !link.type().matches(types));
        assertFalse(links.isEmpty(), jar.toString());
        return links.stream().filter(link -> !link.existsIn(loader)).toList();
    }

    private static void readConstantPool(ClassReader reader, Set<Link> links) {
        char[] buffer = new char[reader.getMaxStringLength()];
        IntStream.range(1, reader.getItemCount()).map(reader::getItem).filter(at -> at > 0).forEach(at -> {
            int tag = reader.readByte(at - 1);
            if (tag == CLASS_TAG) {
                links.add(new Link(reader.readUTF8(at, buffer), ""));
            } else if (MEMBER_TAGS.contains(tag)) {
                int name = reader.getItem(reader.readUnsignedShort(at + 2));
                links.add(new Link(reader.readClass(at, buffer), reader.readUTF8(name, buffer) + reader.readUTF8(name + 2, buffer)));
            }
        });
    }

    /** The member is a name with its descriptor, or empty for the type itself. */
    private record Link(String type, String member) {
        boolean existsIn(ClassLoader loader) {
            try {
                Class<?> found = Class.forName(type.replace('/', '.'), false, loader);
                Stream<Member[]> declared = Stream.<Class<?>>iterate(found, one -> one != null, Class::getSuperclass)
                    .flatMap(one -> Stream.<Member[]>of(one.getDeclaredMethods(), one.getDeclaredFields()));
                Stream<Member[]> others = Stream.of(found.getDeclaredConstructors(), found.getMethods(), Object.class.getMethods());
                return member.isEmpty() || Stream.concat(declared, others).flatMap(Stream::of).map(Link::nameOf).anyMatch(member::equals);
            } catch (ClassNotFoundException e) {
                return false;
            }
        }

        private static String nameOf(Member member) {
            return member instanceof Field field ? field.getName() + Type.getDescriptor(field.getType())
                : member instanceof Method method ? method.getName() + Type.getMethodDescriptor(method)
                : "<init>" + Type.getConstructorDescriptor((Constructor<?>) member);
        }
    }
}
