package dev.lockstep.documents;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.platform.security.Routes;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class HttpPageTest {
    private static final Pattern HEADING = Pattern.compile("(?m)^(?:### |- `)([A-Z]+ /[^\\s`]*)`?$");

    @Test
    void listsEachRouteOnce() {
        assertEquals(Routes.all().stream().map(Object::toString).collect(Collectors.joining("\n")),
            PageCommands.apiPages().flatMap(file -> HEADING.matcher(PageCommands.page(file)).results()).map(match -> match.group(1))
                .sorted()
                .collect(Collectors.joining("\n")));
    }
}
