package dev.lockstep.filter;

import com.fasterxml.jackson.databind.node.DoubleNode;
import java.math.BigInteger;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/** A JSON number that equals others as a double, and keeps its text for exact comparisons. */
@NullMarked
final class WrittenNumber extends DoubleNode {
    private static final long serialVersionUID = 1;
    /** Further digits of an exponent change no verdict, because no filter is that long. They would take quadratic time. */
    private static final int MAX_EXPONENT_DIGITS = WhereParser.MAX_CHARACTERS + 1;

    private final String text;

    WrittenNumber(String text) {
        // the sum turns -0 into 0
        super(Double.parseDouble(text) + 0.0);
        this.text = text;
    }

    @Override
    public String asText() {
        return text;
    }

    /** Reads the digits only if the doubles are equal, and never expands an exponent. */
    int compareExactly(WrittenNumber other) {
        int rounded = Double.compare(doubleValue(), other.doubleValue());
        return rounded != 0 || text.equals(other.text) ? rounded : Decimal.of(text).compare(Decimal.of(other.text));
    }

    /** The number {@code sign * 0.digits * 10^exponent}. Its digits neither begin nor end with a zero. */
    private record Decimal(int sign, String digits, BigInteger exponent) {
        static Decimal of(String json) {
            String[] parts = json.toLowerCase(Locale.ROOT).split("e", 2);
            String mantissa = parts[0].replace("-", "");
            String digits = withoutLeadingZeros(mantissa.replace(".", ""));
            if (digits.isEmpty()) {
                return new Decimal(0, "", BigInteger.ZERO);
            }
            int decimals = mantissa.contains(".") ? mantissa.length() - mantissa.indexOf('.') - 1 : 0;
            int end = digits.length();
            while (digits.charAt(end - 1) == '0') {
                end--;
            }
            return new Decimal(json.startsWith("-") ? -1 : 1, digits.substring(0, end),
                exponentOf(parts.length == 1 ? "0" : parts[1]).add(BigInteger.valueOf((long) digits.length() - decimals)));
        }

        private static BigInteger exponentOf(String text) {
            String digits = withoutLeadingZeros(text.replace("+", "").replace("-", ""));
            BigInteger size = new BigInteger("0" + digits.substring(0, Math.min(digits.length(), MAX_EXPONENT_DIGITS)));
            return text.startsWith("-") ? size.negate() : size;
        }

        private static String withoutLeadingZeros(String digits) {
            return digits.substring((int) digits.chars().takeWhile(digit -> digit == '0').count());
        }

        int compare(Decimal other) {
            if (sign != other.sign) {
                return Integer.compare(sign, other.sign);
            }
            return sign * (exponent.equals(other.exponent) ? digits.compareTo(other.digits) : exponent.compareTo(other.exponent));
        }
    }
}
