package dev.lockstep.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A WAR may bundle a library of any release, and gets {@code lockstep-api} from today's server. */
class ReleasedLinksTest {
    private static final Pattern RETIRED = Pattern.compile("\\b(SharingGuard|RunAlone|SqlEffect|StoredCode|HibernateSession)\\b");

    @Test
    void keepsAllThatReleasedLibrariesLinkTo() throws IOException {
        List<String> offer = new ArrayList<>(ApiLinks.BASELINE.lines().stream().map(ApiLinks::today).toList());
        // for the baseline of the next release
        for (String library : ApiLinks.LIBRARIES) {
            offer.addAll(ApiLinks.of(Path.of("src", library, "target/classes")));
        }
        ApiLinks.BASELINE.assertKeptBy(offer, "Released libraries link to these, so keep them unchanged, even if they are internal");
        assertEquals(List.of(), offer.stream().filter(line -> line.endsWith(" = gone")).toList());
    }

    @ParameterizedTest
    @CsvSource({"internal/Deleted, gone", "internal/SharingGuard.close()V, public", "internal/SharingGuard.close(I)V, gone",
        "internal/SharingGuard.close()Z, gone", "internal/SharingGuard.beforeSeparateCall()V, public static",
        "internal/SharingGuard.<init>(Ljava/lang/Runnable;)V, private", "internal/SqlEffect.NONE:Linternal/SqlEffect;, public static"})
    void tellsApartWhatTheJvmDoes(String link, String found) {
        assertEquals(link + " = " + found, ApiLinks.today(link));
    }

    /** It reads the sources, because the compiler copies constants. */
    @Test
    void noCurrentCodeUsesWhatIsKeptForOldLibraries() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("src"))) {
            for (Path file : files.filter(one -> one.toString().endsWith(".java") && !one.startsWith("src/test")).toList()) {
                assertEquals(RETIRED.matcher(file.toString()).find(), RETIRED.matcher(Files.readString(file)).find(), file.toString());
            }
        }
    }
}
