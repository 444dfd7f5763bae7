package dev.lockstep.documents;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The code in the documentation is copied from examples that integration tests compile and run. */
class JavaExcerptTest {
    private static final Pattern EXCERPT = Pattern.compile("```(?:java|properties|xml)\n(.*?)```", Pattern.DOTALL);

    @ParameterizedTest
    @ValueSource(strings = {"README.md", "docs/java.md", "docs/workers.md", "docs/recipes.md", "docs/retries.md", "docs/client.md",
        "docs/messages.md", "docs/spring.md", "docs/stopping.md", "docs/testing.md", "docs/spring-reference.md", "docs/work-queues.md",
        "docs/payload-changes.md", "docs/keys-and-locks.md"})
    void everyExcerptIsTested(String document) throws IOException {
        List<String> excerpts = EXCERPT.matcher(Files.readString(Path.of(document))).results().map(JavaExcerptTest::text).toList();
        String tested = tested();
        assertFalse(excerpts.isEmpty());
        for (String excerpt : excerpts) {
            assertTrue(tested.contains(excerpt), excerpt);
        }
    }

    private static String text(MatchResult excerpt) {
        return withoutIndentation(excerpt.group(1));
    }

    private static String tested() {
        return Stream.of("docs/examples", "docs/quickstart/src", "docs/quickstart/pom.xml", "docs/spring-shop/src",
                "docs/spring-shop/pom.xml", "src/test/java/dev/lockstep/documents/recipes", "src/test/java/dev/lockstep/consumer/server",
                "src/test/java/dev/lockstep/client/SubscriptionTest.java", "src/test/java/dev/lockstep/spring/SpringRegularIT.java",
                "src/test/java/dev/lockstep/jobs/ClientJobsIT.java", "src/test/java/dev/lockstep/spring/SpringRecipesIT.java",
                "src/test/java/dev/lockstep/worker/setup/Users.java", "src/test/java/dev/lockstep/worker/setup/JsonHabitsIT.java",
                "src/test/java/dev/lockstep/client/OrdersExample.java", "src/test/java/dev/lockstep/spring/SpringExamplesIT.java",
                "src/test/java/dev/lockstep/spring/SpringChangedPayloadsIT.java",
                "src/test/java/dev/lockstep/spring/SpringHibernateIT.java", "src/test/java/dev/lockstep/spring/SpringStoppingIT.java",
                "src/test/java/dev/lockstep/spring/SpringModulithIT.java", "src/test/java/dev/lockstep/client/StepListsIT.java")
            .flatMap(JavaExcerptTest::files).map(JavaExcerptTest::read).collect(Collectors.joining());
    }

    private static Stream<Path> files(String root) {
        try (Stream<Path> files = Files.walk(Path.of(root))) {
            return files.filter(Files::isRegularFile).toList().stream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String read(Path source) {
        try {
            return withoutIndentation(Files.readString(source));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String withoutIndentation(String text) {
        return text.replaceAll("(?m)^ +", "");
    }
}
