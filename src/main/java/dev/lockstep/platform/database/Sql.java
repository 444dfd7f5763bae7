package dev.lockstep.platform.database;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** A statement whose template names its parts as {@code ${name}}. A part is SQL and is not quoted, so never pass a user's text. */
@NullMarked
public final class Sql {
    private static final Pattern NAME = Pattern.compile("\\$\\{(\\w+)}");

    private final String template;
    private final Map<String, String> parts;

    private Sql(String template, Map<String, String> parts) {
        this.template = template;
        this.parts = parts;
    }

    public static Sql of(String template) {
        return new Sql(template, Map.of());
    }

    /** Returns a copy with one more part. Throws an {@link IllegalArgumentException} if the name is unused, or has a part already. */
    public Sql with(String name, String part) {
        if (!template.contains("${" + name + "}")) {
            throw new IllegalArgumentException("${" + name + "} is not used in: " + template);
        }
        Map<String, String> more = new HashMap<>(parts);
        if (more.put(name, part) != null) {
            throw new IllegalArgumentException("${" + name + "} is given twice for: " + template);
        }
        return new Sql(template, more);
    }

    public Sql with(String name, long number) {
        return with(name, Long.toString(number));
    }

    /** Throws an {@link IllegalStateException} if a name has no part. Names inside the parts stay as they are. */
    public String text() {
        return NAME.matcher(template).replaceAll(name -> {
            String part = parts.get(name.group(1));
            if (part == null) {
                throw new IllegalStateException(name.group() + " is missing for: " + template);
            }
            return Matcher.quoteReplacement(part);
        });
    }
}
