package dev.lockstep.internal;

import java.math.BigDecimal;
import org.jspecify.annotations.NullMarked;

/** Which numbers count as whole. Some languages write ten as {@code 10.0} or {@code 1e1}. */
@NullMarked
public final class Decimals {
    private Decimals() {
    }

    /** Whether it has no fraction. */
    public static boolean isWhole(BigDecimal number) {
        return number.scale() <= 0 || number.stripTrailingZeros().scale() <= 0;
    }

    /** Whether it has no fraction, and at most so many digits. A larger one could fill the heap when it is converted. */
    public static boolean isWhole(BigDecimal number, int maxDigits) {
        return (long) number.precision() - number.scale() <= maxDigits && isWhole(number);
    }
}
