package dev.lockstep;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.tngtech.archunit.library.cycle_detection.CycleDetector;
import com.tngtech.archunit.library.cycle_detection.Edge;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads the imports of the sources, because a class file does not show whose constants it uses. */
class PackageCyclesTest {
    private static final Pattern PACKAGE = Pattern.compile("(?m)^package dev\\.lockstep\\.([\\w.]+);");
    private static final Pattern IMPORT = Pattern.compile("(?m)^import (?:static )?dev\\.lockstep\\.([a-z.]+)\\.(?:\\w+\\.)*(\\w+);");
    private static final Pattern WIRE = Pattern.compile("jackson|java\\.net\\.|/api/v1");
    private static final String IGNORED = "";

    @Test
    void theServerHasNone() throws IOException {
        assertNone("main", name -> name.split("\\.")[0]);
    }

    @Test
    void thePlatformHasNoneButItsCore() throws IOException {
        assertNone("main", name -> !name.startsWith("platform") ? IGNORED
            : ArchitectureTest.CORE.contains(name.replace("platform.", "")) ? "core" : name);
    }

    @Test
    void jakartaMessagingHasNone() throws IOException {
        assertNone("jms", name -> name);
    }

    /** The root has the public types. They lead into the other packages, and those use them. */
    @ParameterizedTest
    @ValueSource(strings = {"client", "spring"})
    void aLibraryHasNoneBelowItsRoot(String library) throws IOException {
        assertNone(library, name -> name.equals(library) ? IGNORED : name);
    }

    @Test
    void theConsumerOfTheClientKnowsNeitherJsonNorHttp() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("src/client/java/dev/lockstep/client/internal/consumer"))) {
            for (Path file : files.toList()) {
                assertFalse(WIRE.matcher(Files.readString(file)).find(), file::toString);
            }
        }
    }

    /** @param sliceOf names the part that a package belongs to */
    private static void assertNone(String module, UnaryOperator<String> sliceOf) throws IOException {
        Set<List<String>> uses = new HashSet<>();
        try (Stream<Path> files = Files.walk(Path.of("src", module, "java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String source = Files.readString(file);
                String code = source.replaceAll("(?s)/\\*\\*.*?\\*/|\nimport [^;]*;", "");
                String own = sliceOf.apply(PACKAGE.matcher(source).results().findFirst().orElseThrow().group(1));
                IMPORT.matcher(source).results().filter(name -> code.contains(name.group(2)))
                    .forEach(name -> uses.add(List.of(own, sliceOf.apply(name.group(1)))));
            }
        }
        uses.removeIf(use -> use.contains(IGNORED) || use.getFirst().equals(use.getLast()));
        assertFalse(uses.isEmpty());
        Set<String> slices = uses.stream().flatMap(List::stream).collect(Collectors.toSet());
        List<Edge<String>> edges = uses.stream().map(use -> Edge.create(use.getFirst(), use.getLast())).toList();
        assertEquals(List.of(), CycleDetector.detectCycles(slices, edges).stream()
            .map(cycle -> cycle.getEdges().stream().map(Edge::getOrigin).toList()).toList());
    }
}
