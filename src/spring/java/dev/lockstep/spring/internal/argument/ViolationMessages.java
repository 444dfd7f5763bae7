package dev.lockstep.spring.internal.argument;

import jakarta.validation.ConstraintViolation;
import jakarta.validation.MessageInterpolator;
import jakarta.validation.Validation;
import jakarta.validation.ValidationException;
import jakarta.validation.Validator;
import jakarta.validation.ValidatorFactory;
import jakarta.validation.metadata.ConstraintDescriptor;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.util.function.SingletonSupplier;

/**
 * Keeps invalid values out of errors. A template may name a text in any bundle, and that text may format the value or take a part of it. So
 * a message is shown only if its template gives the same text without the value.
 */
@NullMarked
final class ViolationMessages {
    /** Only their validators can fill these templates in. */
    private static final String OF_DURATIONS = "{org.hibernate.validator.constraints.time.";

    private final Supplier<MessageInterpolator> interpolator;

    ViolationMessages(Validator validator) {
        interpolator = SingletonSupplier.of(() -> validator instanceof ValidatorFactory factory ? factory.getMessageInterpolator()
            : Validation.byDefaultProvider().configure().getDefaultMessageInterpolator());
    }

    /** The violation's message, or else the name of its constraint. */
    String withoutValue(ConstraintViolation<?> violation) {
        return mayQuote(violation) ? "violates @" + violation.getConstraintDescriptor().getAnnotation().annotationType().getSimpleName()
            : violation.getMessage();
    }

    private boolean mayQuote(ConstraintViolation<?> violation) {
        ConstraintDescriptor<?> constraint = violation.getConstraintDescriptor();
        String template = violation.getMessageTemplate();
        // a template that a validator has put together may hold data, and must never be evaluated
        if (!template.equals(constraint.getMessageTemplate()) || template.contains("validatedValue")) {
            return true;
        }
        if (template.startsWith(OF_DURATIONS)) {
            return violation.getMessage().contains(String.valueOf(violation.getInvalidValue()));
        }
        try {
            return !violation.getMessage().equals(interpolator.get().interpolate(template, new NoValue(constraint)));
        } catch (RuntimeException mayNeedTheValue) {
            return true;
        }
    }

    private record NoValue(ConstraintDescriptor<?> constraint) implements MessageInterpolator.Context {
        @Override
        public ConstraintDescriptor<?> getConstraintDescriptor() {
            return constraint;
        }

        @Override
        public @Nullable Object getValidatedValue() {
            return null;
        }

        @Override
        public <T> T unwrap(Class<T> type) {
            throw new ValidationException("this context is no " + type.getName());
        }
    }
}
