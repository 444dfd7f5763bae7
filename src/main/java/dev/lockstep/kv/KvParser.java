package dev.lockstep.kv;

import dev.lockstep.internal.Decimals;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.json.JsonValue;
import dev.lockstep.platform.json.KnownNames;
import dev.lockstep.step.Expiry;
import dev.lockstep.step.Json;
import dev.lockstep.step.KeyOperation;
import dev.lockstep.step.KeyOperation.Type;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/**
 * Reads key operations from JSON. Refuses a call for its first invalid operation, and an operation for the first rule that it breaks, in the
 * order of contract section C.2.
 */
public final class KvParser {
    static final int DEFAULT_PAGE = 100;
    static final int MAX_PAGE = 1000;
    private static final List<String> TENANT_FIELDS = List.of("tenant", "tenantId", "_tenant");
    private static final Map<Type, KnownNames> FIELDS = Arrays.stream(Type.values())
        .collect(Collectors.toMap(type -> type, KvParser::fieldsOf));
    private static final KnownNames OF_SINGLE_PUT = FIELDS.get(Type.PUT).and("keepExpiry");

    private final Fields fields;
    private final String at;
    private final KvLimits limits;

    /** @param at where the operation is, to start the message of a refusal with */
    KvParser(String at, Map<String, JsonValue> fields, KvLimits limits) {
        this.at = at;
        this.fields = new Fields(at, fields);
        this.limits = limits;
    }

    /**
     * Reads the elements of an array.
     *
     * @throws Refusal with the reason as its code and the detail as its message
     */
    public static List<KeyOperation> parse(List<JsonValue> elements, KvLimits limits) {
        List<KeyOperation> operations = parseEach(elements, limits, (at, fields) -> {
            String name = Fields.text(fields.get("op"));
            Type type = Arrays.stream(Type.values()).filter(known -> known.wireName().equals(name)).findFirst()
                .orElseThrow(() -> new Refusal(ErrorCode.KV_UNKNOWN_OP, "%s: unknown operation %s".formatted(at, KvLimits.quoted(name))));
            requireNoTenant(at, fields);
            checkNames(type, fields);
            return new KvParser(at + ": ", fields, limits).operation(type);
        });
        limits.requireKeys(operations);
        return operations;
    }

    private static KnownNames fieldsOf(Type type) {
        KnownNames common = KnownNames.of("field of a KV " + type.wireName(), "op", "ns", "required");
        return switch (type) {
            case GET -> common.and("key");
            case GET_MANY -> common.and("keys");
            case GET_PREFIX -> common.and("prefix", "after", "limit", "keysOnly");
            case PUT, PUT_IF_ABSENT -> common.and("key", "value", "ttlSeconds", "forever", "expect").advising("use expect", "version");
            case DELETE, CHECK -> common.and("key", "expect").advising("use expect", "version");
            case INCREMENT -> common.and("key", "delta", "min", "max", "ttlSeconds", "forever");
        };
    }

    static void checkNames(Type type, Map<String, JsonValue> fields) {
        FIELDS.get(type).check(fields);
    }

    static void checkNamesOfSinglePut(Map<String, JsonValue> fields) {
        OF_SINGLE_PUT.check(fields);
    }

    /** Whether the expiry of the put is only for a key that does not exist yet. */
    boolean keepsExpiry() {
        return fields.flag("keepExpiry");
    }

    /** @param parser takes the place of an operation, such as {@code op at index 3}, and its fields */
    static <T> List<T> parseEach(List<JsonValue> elements, KvLimits limits, BiFunction<String, Map<String, JsonValue>, T> parser) {
        limits.requireOperations(elements.size());
        List<T> operations = new ArrayList<>(elements.size());
        for (JsonValue element : elements) {
            String at = "op at index " + operations.size();
            if (!element.is(JsonValue.Kind.OBJECT)) {
                throw new Refusal(ErrorCode.KV_BAD_REQUEST, at + " is not an object");
            }
            operations.add(parser.apply(at, element.fields()));
        }
        return operations;
    }

    /** The tenant comes from the caller's token, never from a body. */
    static void requireNoTenant(String at, Map<String, JsonValue> fields) {
        if (TENANT_FIELDS.stream().anyMatch(fields::containsKey)) {
            throw new Refusal(ErrorCode.KV_TENANT_NOT_AN_INPUT, at + " carries a tenant field; the caller's token decides the tenant");
        }
    }

    private KeyOperation operation(Type type) {
        return switch (type) {
            case GET -> get(key());
            case GET_MANY -> getMany();
            case GET_PREFIX -> getPrefix();
            case PUT -> put(key());
            case PUT_IF_ABSENT -> putIfAbsent(key());
            case DELETE -> delete(key());
            case INCREMENT -> increment(key());
            case CHECK -> check(key());
        };
    }

    private KvKey key() {
        String namespace = KvLimits.requireNamespace(at, fields.text("ns"));
        return new KvKey(namespace, KvLimits.requireKey(at, fields.text("key")));
    }

    private KeyOperation get(KvKey key) {
        fields.flag("required");
        return new KeyOperation.Get(key.namespace(), key.key());
    }

    private KeyOperation getMany() {
        String namespace = KvLimits.requireNamespace(at, fields.text("ns"));
        JsonValue keys = fields.get("keys");
        if (keys != null && !keys.is(JsonValue.Kind.ARRAY)) {
            throw fields.badRequest("getMany needs a keys array");
        }
        List<JsonValue> elements = keys == null ? List.of() : keys.elements();
        List<String> texts = elements.stream().map(key -> KvLimits.requireKey(at, Fields.text(key))).toList();
        fields.flag("required");
        return new KeyOperation.GetMany(namespace, texts);
    }

    private KeyOperation getPrefix() {
        limits.requireAllowed(at, Type.GET_PREFIX);
        String prefix = fields.text("prefix");
        if (prefix == null || prefix.isEmpty()) {
            throw new Refusal(ErrorCode.KV_PREFIX_REQUIRED, at + "getPrefix needs a non-empty prefix");
        }
        String namespace = KvLimits.requireNamespace(at, fields.text("ns"));
        KvLimits.requireKeyPart(at, prefix);
        String after = fields.keyPart("after");
        fields.flag("required");
        return new KeyOperation.GetPrefix(namespace, prefix, after, fields.pageLimit(), fields.flagOrNull("keysOnly"));
    }

    KeyOperation put(KvKey key) {
        Expiry expiry = expiry();
        Json value = value("put");
        Long expected = expectedVersion();
        return new KeyOperation.Put(key.namespace(), key.key(), value, expiry, expected, fields.flag("required"));
    }

    private KeyOperation putIfAbsent(KvKey key) {
        Expiry expiry = expiry();
        Json value = value("putIfAbsent");
        Long expected = expectedVersion();
        if (expected != null && expected != 0) {
            throw new Refusal(ErrorCode.KV_BAD_EXPECT, at + "putIfAbsent is a put that expects 0; another expect contradicts it");
        }
        return new KeyOperation.PutIfAbsent(key.namespace(), key.key(), value, expiry, fields.flag("required"));
    }

    KeyOperation delete(KvKey key) {
        return new KeyOperation.Delete(key.namespace(), key.key(), expectedVersion(), fields.flag("required"));
    }

    private KeyOperation check(KvKey key) {
        Long expected = expectedVersion();
        if (expected == null) {
            throw new Refusal(ErrorCode.KV_BAD_EXPECT, at + "check needs the expected version (0 = must not exist)");
        }
        return new KeyOperation.Check(key.namespace(), key.key(), expected, fields.flag("required"));
    }

    private KeyOperation increment(KvKey key) {
        Expiry expiry = expiry();
        if (fields.get("expect") != null) {
            throw fields.badRequest("incr takes no expect");
        }
        JsonValue delta = fields.get("delta");
        if (delta == null || !delta.is(JsonValue.Kind.NUMBER)) {
            throw fields.badRequest("incr needs a numeric delta");
        }
        return new KeyOperation.Increment(key.namespace(), key.key(), fields.number("delta"), fields.number("min"), fields.number("max"), expiry,
            fields.flag("required"));
    }

    private Expiry expiry() {
        JsonValue ttl = fields.get("ttlSeconds");
        Long seconds = ttl == null ? null : Fields.integer(ttl).filter(number -> number > 0).orElseThrow(
            () -> new Refusal(ErrorCode.KV_BAD_TTL, at + "ttlSeconds must be an integer greater than zero"));
        boolean forever = fields.isTrue("forever");
        if ((seconds != null) == forever) {
            throw new Refusal(ErrorCode.KV_EXPIRY_NOT_SPECIFIED,
                "%sexactly one of ttlSeconds (integer > 0) and forever:true is required, got %d".formatted(at, forever ? 2 : 0));
        }
        return forever ? Expiry.NEVER : new Expiry(seconds);
    }

    private Json value(String operation) {
        JsonValue value = fields.get("value");
        if (value == null) {
            throw fields.badRequest(operation + " needs a value (\"value\": null is legal, an absent value is not)");
        }
        return limits.requireValue(at, Json.checked(value.compact()));
    }

    /** Null if the operation expects no version. A version beyond 64 bits is cut to one that no row has. */
    private Long expectedVersion() {
        JsonValue expect = fields.get("expect");
        return expect == null ? null : Fields.integer(expect).filter(version -> version >= 0).orElseThrow(
            () -> new Refusal(ErrorCode.KV_BAD_EXPECT, at + "expect must be a non-negative integer version (0 = must not exist)"));
    }

    /**
     * The fields of an object, each read as the type that it must have.
     *
     * @param at where the object is, to start the message of a refusal with
     */
    record Fields(String at, Map<String, JsonValue> fields) {
        private static final BigDecimal MAX = BigDecimal.valueOf(Long.MAX_VALUE);
        private static final BigDecimal MIN = BigDecimal.valueOf(Long.MIN_VALUE);

        /** Null if the field is absent. */
        JsonValue get(String name) {
            return fields.get(name);
        }

        /** The text of a name. Null if the field is absent or JSON null. */
        String text(String name) {
            return text(fields.get(name));
        }

        /** The characters of a string, or the JSON text of any other value: a key may be sent as a number. */
        static String text(JsonValue value) {
            if (value == null || value.is(JsonValue.Kind.NULL)) {
                return null;
            }
            return value.is(JsonValue.Kind.STRING) ? value.string() : value.compact();
        }

        /** A prefix, or the key behind which a page starts; empty if the field is absent. */
        String keyPart(String name) {
            String text = text(name);
            return text == null ? "" : KvLimits.requireKeyPart(at, text);
        }

        boolean isTrue(String name) {
            JsonValue value = fields.get(name);
            return value != null && value.is(JsonValue.Kind.TRUE);
        }

        /** A boolean, false if the field is absent. */
        boolean flag(String name) {
            JsonValue value = fields.get(name);
            if (value != null && !value.isBoolean()) {
                throw badRequest(name + " must be a boolean");
            }
            return isTrue(name);
        }

        /** A boolean, false if the field is absent or null. */
        boolean flagOrNull(String name) {
            return !isNull(name) && flag(name);
        }

        int pageLimit() {
            long limit = isNull("limit") ? DEFAULT_PAGE
                : integer(fields.get("limit")).orElseThrow(() -> badRequest("limit must be an integer"));
            return (int) Math.max(1, Math.min(limit, MAX_PAGE));
        }

        private boolean isNull(String name) {
            JsonValue value = fields.get(name);
            return value == null || value.is(JsonValue.Kind.NULL);
        }

        /** The integer, cut to 64 bits; {@code 1.0} and {@code 1e3} are integers too. Empty if the value is not one. */
        static Optional<Long> integer(JsonValue value) {
            BigDecimal number = value.numberOrNull();
            if (number == null || !Decimals.isWhole(number)) {
                return Optional.empty();
            }
            return Optional.of(number.max(MIN).min(MAX).longValue());
        }

        /** A number to calculate with, null if the field is absent. */
        BigDecimal number(String name) {
            JsonValue value = fields.get(name);
            if (value == null) {
                return null;
            }
            if (!value.is(JsonValue.Kind.NUMBER)) {
                throw badRequest(name + " must be numeric");
            }
            return KvNumber.ofJson(value.text()).orElseThrow(() -> KvLimits.beyondAllNumbers(at, name)).value();
        }

        Refusal badRequest(String detail) {
            return new Refusal(ErrorCode.KV_BAD_REQUEST, at + detail);
        }
    }
}
