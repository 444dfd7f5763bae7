package dev.lockstep.install;

import java.util.HashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Tells an application's packages from those of its libraries. The folder {@code lib} holds jars of both kinds, so a package counts as
 * the application's if it has the same owner, such as {@code com.example}, as the application's other classes.
 */
@NullMarked
final class OwnCode {
    private static final Pattern OWNER = Pattern.compile("((io|com)\\.github\\.|[a-z]{2}\\.(com?|org|ac|gov)\\.|[a-z]{2,3}\\.)?[^.]*");

    private final Set<String> owners = new HashSet<>();
    /** For an application that has all its classes in {@code lib}. */
    private final Set<String> ownersInLib = new HashSet<>();

    /** Takes note of a class file, by its path in the deployment. */
    void add(String path, boolean usesJms) {
        if (usesJms || path.contains("WEB-INF/classes/")) {
            String name = path.replaceFirst(".*(\\.jar|WEB-INF/classes)/", "");
            String javaPackage = name.substring(0, Math.max(0, name.lastIndexOf('/'))).replace('/', '.');
            (path.matches("(.*/)?lib/[^/]+\\.jar/.*") ? ownersInLib : owners).add(owner(javaPackage));
        }
    }

    /** Those of these packages that are the application's. No pattern can name the default package, so it is left out. */
    Set<String> among(Set<String> packages) {
        Set<String> own = owners.isEmpty() ? ownersInLib : owners;
        return packages.stream().filter(name -> !name.isEmpty() && own.contains(owner(name))).collect(Collectors.toSet());
    }

    private static String owner(String javaPackage) {
        Matcher start = OWNER.matcher(javaPackage);
        return start.lookingAt() ? start.group() : javaPackage;
    }
}
