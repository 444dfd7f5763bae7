package dev.lockstep.step;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.annotation.JacksonStdImpl;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import dev.lockstep.internal.Decimals;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A parser that cuts off no fraction. Jackson's own switch would also refuse 10.0, as which some languages write a whole number. */
@NullMarked
final class WholeNumbers extends JsonParserDelegate {
    private static final Set<Class<?>> TYPES = Set.of(byte.class, Byte.class, byte[].class, short.class, Short.class, short[].class,
        int.class, Integer.class, int[].class, long.class, Long.class, long[].class, BigInteger.class);

    WholeNumbers(JsonParser parser) {
        super(parser);
    }

    /** Lets Jackson's own deserializer of a whole number use such a parser, also where it reads from a buffer. */
    static JsonDeserializer<?> checking(Class<?> type, JsonDeserializer<?> deserializer) {
        return TYPES.contains(type) && deserializer.getClass().isAnnotationPresent(JacksonStdImpl.class)
            ? new Checking(deserializer) : deserializer;
    }

    @Override
    public byte getByteValue() throws IOException {
        requireNoFraction();
        return super.getByteValue();
    }

    @Override
    public short getShortValue() throws IOException {
        requireNoFraction();
        return super.getShortValue();
    }

    @Override
    public int getValueAsInt() throws IOException {
        return hasToken(JsonToken.VALUE_NUMBER_FLOAT) ? exactly(BigDecimal::intValueExact) : super.getValueAsInt();
    }

    @Override
    public long getValueAsLong() throws IOException {
        return hasToken(JsonToken.VALUE_NUMBER_FLOAT) ? exactly(BigDecimal::longValueExact) : super.getValueAsLong();
    }

    private void requireNoFraction() throws IOException {
        if (hasToken(JsonToken.VALUE_NUMBER_FLOAT) && !Decimals.isWhole(getDecimalValue())) {
            throw doesNotFit();
        }
    }

    private <T> T exactly(Function<BigDecimal, T> conversion) throws IOException {
        try {
            return conversion.apply(getDecimalValue());
        } catch (ArithmeticException e) {
            throw doesNotFit();
        }
    }

    private IOException doesNotFit() {
        return new ReadFailure.Explained(this, "the number does not fit into a whole number of this type");
    }

    private static final class Checking extends DelegatingDeserializer {
        private static final long serialVersionUID = 1;

        Checking(JsonDeserializer<?> deserializer) {
            super(deserializer);
        }

        @Override
        protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> deserializer) {
            return new Checking(deserializer);
        }

        @Override
        public @Nullable Object deserialize(JsonParser parser, DeserializationContext context) throws IOException {
            WholeNumbers checked = parser instanceof WholeNumbers already ? already : new WholeNumbers(parser);
            // a BigInteger is cut from the decimal value, which the parser must go on serving to others
            checked.requireNoFraction();
            return super.deserialize(checked, context);
        }
    }
}
