package dev.lockstep.kv;

import dev.lockstep.step.KeyOperation;
import dev.lockstep.step.KeyOperation.SingleKey;
import java.util.Comparator;
import java.util.List;

/** A key in its namespace. The order is that in which the database sorts and locks: by the UTF-8 bytes of both names. */
public record KvKey(String namespace, String key) implements Comparable<KvKey> {
    /** The order of UTF-8 bytes. {@link String#compareTo} has another one beyond the basic plane. */
    static final Comparator<String> BYTES = KvKey::compareCodePoints;
    private static final Comparator<KvKey> ORDER = Comparator.comparing(KvKey::namespace, BYTES).thenComparing(KvKey::key, BYTES);

    /** The key that the operation names. */
    public static KvKey of(SingleKey operation) {
        return new KvKey(operation.namespace(), operation.key());
    }

    /** The keys that the operations write. */
    public static List<KvKey> writtenBy(List<KeyOperation> operations) {
        return operations.stream().filter(KeyOperation.Write.class::isInstance).map(write -> of((KeyOperation.Write) write)).toList();
    }

    @Override
    public int compareTo(KvKey other) {
        return ORDER.compare(this, other);
    }

    private static int compareCodePoints(String a, String b) {
        int end = Math.min(a.length(), b.length());
        for (int i = 0; i < end; i++) {
            char x = a.charAt(i);
            char y = b.charAt(i);
            if (x != y) {
                // a surrogate is half of a code point that comes after every single char
                boolean bothOrNeither = Character.isSurrogate(x) == Character.isSurrogate(y);
                return bothOrNeither ? Character.compare(x, y) : Character.isSurrogate(x) ? 1 : -1;
            }
        }
        return Integer.compare(a.length(), b.length());
    }
}
