package dev.lockstep.spring.internal.argument;

import jakarta.validation.ConstraintViolation;
import jakarta.validation.Path;
import jakarta.validation.Validator;
import java.lang.reflect.AnnotatedArrayType;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.AnnotatedWildcardType;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.core.MethodParameter;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;
import org.springframework.validation.annotation.Validated;

/** Validates the payload of a parameter that has {@code @Valid} or {@code @Validated}. Bean Validation is needed only then. */
@NullMarked
interface PayloadValidation {
    PayloadValidation NONE = payload -> { };
    String NO_VALIDATOR = "it cannot validate its payload, because there is no jakarta.validation.Validator."
        + " Add spring-boot-starter-validation, or remove @Valid or @Validated from the parameter";

    /** Throws an {@link IllegalArgumentException} that names the violations. */
    void check(@Nullable Object payload);

    /** Throws an {@link IllegalArgumentException} if the parameter asks for a validation that cannot work. */
    static PayloadValidation of(MethodParameter parameter, Class<?> bean, ListableBeanFactory beans, Consumer<String> warnings) {
        Method method = Objects.requireNonNull(parameter.getMethod());
        List<AnnotatedType> types = Stream.of(method, ClassUtils.getInterfaceMethodIfPossible(method, bean))
            .flatMap(declared -> partsOf(declared.getAnnotatedParameterTypes()[parameter.getParameterIndex()])).toList();
        MergedAnnotations own = MergedAnnotations.from(parameter.getParameterAnnotations());
        if (!own.isPresent(Validated.class) && !isValid(own) && types.stream().noneMatch(PayloadValidation::isValid)) {
            return NONE;
        }
        Validated ofClass = AnnotationUtils.findAnnotation(bean, Validated.class);
        Class<?>[] groups = Stream.of(own.isPresent(Validated.class) ? own.get(Validated.class).synthesize() : null,
                AnnotationUtils.findAnnotation(method, Validated.class), ofClass)
            .filter(Objects::nonNull).findFirst().map(Validated::value).orElseGet(() -> new Class<?>[0]);
        Assert.isTrue(ClassUtils.isPresent("jakarta.validation.Validator", PayloadValidation.class.getClassLoader()), NO_VALIDATOR);
        PayloadValidation validation = Constraints.of(beans, groups);
        if (ofClass != null && types.stream().anyMatch(PayloadValidation::isMessageOfValid)) {
            warnings.accept("is in a @Validated class, whose validation fails each call because it cannot look into a Message."
                + " Put @Valid before the parameter, instead of inside its type");
        }
        return validation;
    }

    private static boolean isMessageOfValid(AnnotatedType type) {
        return type.getType().getTypeName().startsWith(SpringMessages.MESSAGE + "<")
            && partsOf(type).skip(1).anyMatch(PayloadValidation::isValid);
    }

    /** The type and all types within it. */
    private static Stream<AnnotatedType> partsOf(AnnotatedType type) {
        Stream<AnnotatedType> inner =
            type instanceof AnnotatedParameterizedType generic ? Stream.of(generic.getAnnotatedActualTypeArguments())
            : type instanceof AnnotatedWildcardType wildcard ? Stream.of(wildcard.getAnnotatedUpperBounds())
            : type instanceof AnnotatedArrayType array ? Stream.of(array.getAnnotatedGenericComponentType()) : Stream.empty();
        return Stream.concat(Stream.of(type), inner.flatMap(PayloadValidation::partsOf));
    }

    private static boolean isValid(AnnotatedElement type) {
        return isValid(MergedAnnotations.from(type.getAnnotations()));
    }

    private static boolean isValid(MergedAnnotations annotations) {
        return annotations.isPresent("jakarta.validation.Valid");
    }

    /** The error quotes no value: some who see errors may not see payloads. */
    final class Constraints implements PayloadValidation {
        private static final int MOST_NAMED = 10;

        private final Validator validator;
        private final Class<?>[] groups;
        private final ViolationMessages messages;

        private Constraints(Validator validator, Class<?>[] groups) {
            this.validator = validator;
            this.groups = groups;
            messages = new ViolationMessages(validator);
        }

        static PayloadValidation of(ListableBeanFactory beans, Class<?>[] groups) {
            Validator validator = beans.getBeanProvider(Validator.class).getIfUnique();
            if (validator != null && hasProvider(validator)) {
                return new Constraints(validator, groups);
            }
            List<String> names = List.of(BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, Validator.class));
            throw new IllegalArgumentException(validator != null || names.size() < 2 ? NO_VALIDATOR
                : "it cannot validate its payload, because there are several Validator beans: " + names + ". Mark one as @Primary");
        }

        /** Spring MVC registers a validator even if the application has only the API of Bean Validation. */
        private static boolean hasProvider(Validator validator) {
            try {
                validator.getConstraintsForClass(Object.class);
                return true;
            } catch (IllegalStateException e) {
                return false;
            }
        }

        @Override
        public void check(@Nullable Object payload) {
            List<String> violations = new ArrayList<>();
            collect(payload, "", violations);
            Assert.isTrue(violations.isEmpty(), () -> "the payload is invalid: "
                + violations.stream().sorted().limit(MOST_NAMED).collect(Collectors.joining("; "))
                + (violations.size() > MOST_NAMED ? "; and " + (violations.size() - MOST_NAMED) + " more" : ""));
        }

        /** A validator does not look into a container that it gets directly. */
        private void collect(@Nullable Object value, String path, List<String> violations) {
            if (value == null) {
                return;
            }
            validator.validate(value, groups).forEach(violation -> violations.add(describe(path, violation)));
            if (value instanceof Optional<?> optional) {
                collect(optional.orElse(null), path, violations);
            } else if (value instanceof Map<?, ?> map) {
                map.values().forEach(element -> collect(element, path + "[*]", violations));
            } else if (value instanceof Object[] array) {
                collect(Arrays.asList(array), path, violations);
            } else if (value instanceof Collection<?> elements) {
                int index = 0;
                for (Object element : elements) {
                    collect(element, path + "[" + index++ + "]", violations);
                }
            }
        }

        private String describe(String root, ConstraintViolation<?> violation) {
            StringBuilder path = new StringBuilder(root);
            for (Path.Node node : violation.getPropertyPath()) {
                if (node.isInIterable()) {
                    // the keys of a map are data
                    path.append('[').append(Objects.toString(node.getIndex(), "*")).append(']');
                }
                if (node.getName() != null && !node.getName().startsWith("<")) {
                    path.append(path.isEmpty() ? "" : ".").append(node.getName());
                }
            }
            return (path.isEmpty() ? "" : path + ": ") + messages.withoutValue(violation);
        }
    }
}
