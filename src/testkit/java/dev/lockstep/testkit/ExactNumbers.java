package dev.lockstep.testkit;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import java.io.IOException;
import java.math.BigDecimal;
import org.jspecify.annotations.NullMarked;

/** Loses no digit of a decimal. One that fits a double stays a double, so that a tree equals what a test's own mapper reads. */
@NullMarked
final class ExactNumbers extends JsonParserDelegate {
    ExactNumbers(JsonParser parser) {
        super(parser);
    }

    @Override
    public NumberTypeFP getNumberTypeFP() throws IOException {
        double rounded = Double.parseDouble(getText());
        try {
            BigDecimal exact = new BigDecimal(getText());
            return Double.isFinite(rounded) && BigDecimal.valueOf(rounded).compareTo(exact) == 0 ? NumberTypeFP.DOUBLE64
                : NumberTypeFP.BIG_DECIMAL;
        } catch (NumberFormatException exponentIsTooLarge) {
            return NumberTypeFP.DOUBLE64;
        }
    }
}
