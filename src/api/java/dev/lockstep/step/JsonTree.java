package dev.lockstep.step;

import java.io.Reader;
import java.io.StringReader;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Converts between JSON text and one class of a library's JSON tree, which Jackson would take for a bean. Lockstep's libraries use this
 * class; applications need not. It finds a library by name, because only the application's class loader may have it.
 */
@NullMarked
public final class JsonTree {
    private static final String JACKSON_2 = "com.fasterxml.jackson.databind.JsonNode";
    /** By the base types of their trees. The {@code toString} of each is JSON. */
    private static final Map<String, Library> LIBRARIES = Map.of(
        "jakarta.json.JsonValue", JsonTree::jsonp,
        inJavaEe("jakarta.json.JsonValue"), JsonTree::jsonp,
        "com.google.gson.JsonElement", JsonTree::gson,
        "org.json.JSONObject", JsonTree::orgJson,
        "org.json.JSONArray", JsonTree::orgJson,
        "org.json.JSONObject$Null", JsonTree::orgJson,
        "tools.jackson.databind.JsonNode", JsonTree::jackson3,
        JACKSON_2, base -> text -> Json.checked(text).tree(),
        Json.class.getName(), base -> Json::checked);

    private final Class<?> type;
    private final Class<?> base;
    private volatile @Nullable Parser parser;

    private interface Library {
        Parser parserOf(Class<?> base) throws ReflectiveOperationException;
    }

    private interface Parser {
        Object parse(String text) throws ReflectiveOperationException;
    }

    private JsonTree(Class<?> type, Class<?> base) {
        this.type = type;
        this.base = base;
    }

    /** Empty if the class belongs to no known tree. */
    public static Optional<JsonTree> of(Class<?> type) {
        return withSupertypes(type).filter(base -> LIBRARIES.containsKey(base.getName())).findFirst().map(base -> new JsonTree(type, base));
    }

    /** A name as it was before Jakarta EE. WildFly Preview would rewrite a literal to the new name when it deploys the class. */
    static String inJavaEe(String name) {
        return name.replace("jakarta", "javax");
    }

    static Stream<Class<?>> withSupertypes(Class<?> type) {
        Stream<Class<?>> parents = Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()));
        return Stream.concat(Stream.of(type), parents.flatMap(JsonTree::withSupertypes));
    }

    /** The class that this object converts. */
    public Class<?> type() {
        return type;
    }

    /** Returns the JSON text of a tree. Throws an {@link IllegalArgumentException} if it has none, as with NaN. */
    public String write(Object tree) {
        // org.json reports a failure as null
        return new Json(Objects.requireNonNullElse(tree.toString(), "")).text();
    }

    /** Empty if the class cannot hold this JSON value, as the class for objects cannot hold an array. */
    public Optional<Object> read(String json) {
        Parser ready = parser();
        try {
            return Optional.of(ready.parse(json)).filter(type::isInstance);
        } catch (ReflectiveOperationException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            return Optional.empty();
        }
    }

    /** The library's object for a whole payload of null. Empty if that is read as Java's null, as null in a field always is. */
    public Optional<Object> readNull() {
        return base == Json.class || base.getName().equals(JACKSON_2) ? Optional.empty() : read("null");
    }

    private Parser parser() {
        Parser known = parser;
        if (known == null) {
            try {
                known = Objects.requireNonNull(LIBRARIES.get(base.getName())).parserOf(base);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("the application has no parser for " + base.getName(), e);
            }
            parser = known;
        }
        return known;
    }

    private static Parser jsonp(Class<?> base) throws ReflectiveOperationException {
        Class<?> providers = beside(base, "spi.JsonProvider");
        Object provider = providers.getMethod("provider").invoke(null);
        Method createReader = providers.getMethod("createReader", Reader.class);
        Method readValue = createReader.getReturnType().getMethod("readValue");
        return text -> readValue.invoke(createReader.invoke(provider, new StringReader(text)));
    }

    private static Parser gson(Class<?> base) throws ReflectiveOperationException {
        Object gson = beside(base, "Gson").getConstructor().newInstance();
        Method fromJson = gson.getClass().getMethod("fromJson", String.class, Class.class);
        return text -> fromJson.invoke(gson, text, base);
    }

    /** Also reads a tree that was sent as a string, as Jackson does with any constructor that takes one. */
    private static Parser orgJson(Class<?> base) {
        return text -> base.getConstructor(String.class).newInstance(text.startsWith("\"") ? Json.checked(text).tree().asText() : text);
    }

    private static Parser jackson3(Class<?> base) throws ReflectiveOperationException {
        Object mapper = beside(base, "ObjectMapper").getConstructor().newInstance();
        Class<?> features = beside(base, "DeserializationFeature");
        Object exactNumbers = features.getField("USE_BIG_DECIMAL_FOR_FLOATS").get(null);
        Object reader = mapper.getClass().getMethod("reader", features).invoke(mapper, exactNumbers);
        Method readTree = reader.getClass().getMethod("readTree", String.class);
        return text -> readTree.invoke(reader, text);
    }

    private static Class<?> beside(Class<?> base, String name) throws ClassNotFoundException {
        return Class.forName(base.getPackageName() + "." + name, true, base.getClassLoader());
    }
}
