package dev.lockstep.platform.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads {@code 60}, {@code 60.0} and {@code 6e1} alike, and refuses {@code 0.5}. Jackson would cut its fraction off. */
@NullMarked
final class WholeNumber<T> extends JsonDeserializer<T> {
    private final Function<BigDecimal, T> exactly;
    private final @Nullable T ifNull;

    private WholeNumber(Function<BigDecimal, T> exactly, @Nullable T ifNull) {
        this.exactly = exactly;
        this.ifNull = ifNull;
    }

    static SimpleModule module() {
        return new SimpleModule(WholeNumber.class.getName())
            .addDeserializer(int.class, new WholeNumber<>(BigDecimal::intValueExact, 0))
            .addDeserializer(Integer.class, new WholeNumber<>(BigDecimal::intValueExact, null))
            .addDeserializer(long.class, new WholeNumber<>(BigDecimal::longValueExact, 0L))
            .addDeserializer(Long.class, new WholeNumber<>(BigDecimal::longValueExact, null));
    }

    /** A mismatch has the target type {@code Long}, whatever the field's. */
    @Override
    public T deserialize(JsonParser parser, DeserializationContext context) throws IOException {
        if (!parser.currentToken().isNumeric()) {
            return context.reportInputMismatch(Long.class, "not a number");
        }
        try {
            return exactly.apply(parser.getDecimalValue());
        } catch (ArithmeticException | NumberFormatException e) {
            return context.reportInputMismatch(Long.class, "has a fraction, or is too large");
        }
    }

    @Override
    public @Nullable T getNullValue(DeserializationContext context) {
        return ifNull;
    }
}
