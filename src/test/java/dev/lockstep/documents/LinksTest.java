package dev.lockstep.documents;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Each link of the manual, and each page that the product names, leads somewhere. */
class LinksTest {
    private static final Pattern LINK = Pattern.compile("\\]\\((?!https?:)([^)\\s]+)\\)");
    private static final Pattern CITED = Pattern.compile("\\b(docs/[a-z/-]+\\.md(?:#[a-z0-9-]+)?)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");
    private static final Pattern CODE = Pattern.compile("(?s)```.*?```");

    @Test
    void linksLeadToFilesAndHeadings() throws IOException {
        List<String> broken = new ArrayList<>();
        for (Path page : files(".*\\.md", "README.md", "docs")) {
            for (String target : LINK.matcher(prose(page)).results().map(link -> link.group(1)).toList()) {
                String file = target.split("#", -1)[0];
                if (!exists(file.isEmpty() ? page : page.resolveSibling(file), target)) {
                    broken.add(page + ": " + target);
                }
            }
        }
        assertEquals(List.of(), broken);
    }

    /** The archive has the manual, but not the sources. */
    @Test
    void theManualHasNoLinkToTheSources() throws IOException {
        List<String> dead = new ArrayList<>();
        for (Path page : files(".*\\.md", "docs")) {
            LINK.matcher(prose(page)).results().map(link -> link.group(1))
                .filter(target -> page.resolveSibling(target).normalize().startsWith("src"))
                .forEach(target -> dead.add(page + ": " + target));
        }
        assertEquals(List.of(), dead);
    }

    @Test
    void thePagesThatMessagesCiteExist() throws IOException {
        List<String> broken = new ArrayList<>();
        for (Path source : files(".*\\.(java|js|yaml|cli|sh|sql)", "src", "server-config", "db-migrations")) {
            for (String target : CITED.matcher(Files.readString(source)).results().map(MatchResult::group).toList()) {
                if (!exists(Path.of(target.split("#", -1)[0]), target)) {
                    broken.add(source + ": " + target);
                }
            }
        }
        assertEquals(List.of(), broken);
    }

    private static boolean exists(Path file, String target) throws IOException {
        if (!Files.exists(file) || !target.contains("#")) {
            return Files.exists(file);
        }
        return HEADING.matcher(prose(file)).results()
            .map(heading -> "#" + heading.group(1).toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "").replace(' ', '-'))
            .anyMatch(target::endsWith);
    }

    private static String prose(Path page) throws IOException {
        return CODE.matcher(Files.readString(page)).replaceAll("");
    }

    private static List<Path> files(String names, String... roots) throws IOException {
        List<Path> all = new ArrayList<>();
        for (String root : roots) {
            try (Stream<Path> files = Files.walk(Path.of(root))) {
                files.filter(file -> file.toString().matches(names) && !file.toString().matches(".*/(target|node_modules)/.*"))
                    .filter(Files::isRegularFile).forEach(all::add);
            }
        }
        return all;
    }
}
