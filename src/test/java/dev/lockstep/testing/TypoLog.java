package dev.lockstep.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.step.Typos;
import java.util.List;
import java.util.Set;
import org.springframework.test.util.ReflectionTestUtils;

/**
 * The warnings that {@link Typos} has logged since this object was created. JBoss Modules swallows the output of {@link System.Logger} in
 * the tests' JVM, so this reads the record that {@code Typos} keeps. {@code DeploymentsIT} reads a real log.
 */
public final class TypoLog {
    private final List<String> earlier = logged();

    private static List<String> logged() {
        Set<?> all = (Set<?>) ReflectionTestUtils.getField(Typos.class, "LOGGED");
        return all.stream().map(String::valueOf).toList();
    }

    /** Each of the texts is in exactly one warning, and there are no other warnings. */
    public void assertWarnings(String... texts) {
        List<String> warnings = logged().stream().filter(warning -> !earlier.contains(warning)).toList();
        for (String text : texts) {
            assertEquals(1, warnings.stream().filter(warning -> warning.contains(text)).count(), text + " in " + warnings);
        }
        assertEquals(texts.length, warnings.size(), warnings.toString());
    }
}
