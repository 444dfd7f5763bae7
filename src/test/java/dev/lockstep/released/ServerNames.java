package dev.lockstep.released;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The modules, classes and properties that operators and applications name in the configuration of their own servers. */
final class ServerNames {
    private static final Path ADAPTER = Path.of("src/jms/rar/META-INF/ra.xml");
    private static final Pattern BEAN =
        Pattern.compile("<(resourceadapter|managedconnectionfactory|activationspec|adminobject)-class>([^<]+)");
    private static final Pattern PROPERTY = Pattern.compile("<config-property-name>([^<]+)");
    private static final Pattern MODULE = Pattern.compile("<module[^>]* name=\"([^\"]*)\"");

    private ServerNames() {
    }

    static List<String> offer() throws IOException, ReflectiveOperationException {
        List<String> lines = new ArrayList<>();
        for (MatchResult bean : find(BEAN, ADAPTER)) {
            Class<?> type = Class.forName(bean.group(2)).getConstructor().getDeclaringClass();
            lines.add(bean.group(1) + " " + type.getName());
            Stream.of(type.getMethods()).filter(method -> method.getParameterCount() == 1).map(Method::getName)
                .filter(name -> name.startsWith("set")).forEach(name -> lines.add(type.getName() + " " + name));
        }
        find(PROPERTY, ADAPTER).forEach(property -> lines.add("config-property " + property.group(1)));
        try (Stream<Path> files = Stream.concat(Files.walk(Path.of("server-config")), Files.walk(Path.of("src/wildfly/module")))) {
            for (Path file : files.filter(path -> path.endsWith("module.xml")).toList()) {
                find(MODULE, file).stream().limit(1).forEach(module -> lines.add("module " + module.group(1)));
            }
        }
        return lines;
    }

    private static List<MatchResult> find(Pattern pattern, Path file) throws IOException {
        return pattern.matcher(Files.readString(file)).results().toList();
    }
}
