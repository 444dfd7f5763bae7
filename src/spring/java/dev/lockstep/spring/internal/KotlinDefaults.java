package dev.lockstep.spring.internal;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import kotlin.reflect.KClass;
import kotlin.reflect.KFunction;
import kotlin.reflect.KParameter;
import kotlin.reflect.jvm.KCallablesJvm;
import kotlin.reflect.jvm.ReflectJvmMapping;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.KotlinDetector;
import org.springframework.core.MethodParameter;
import org.springframework.util.ConcurrentReferenceHashMap;

/** Calls a method so that Kotlin fills in the default values of its parameters. Methods in Java need nothing of Kotlin. */
@NullMarked
public final class KotlinDefaults {
    /** Stands for an argument that is left to its default value. */
    public static final Object OMITTED = new Object();

    private KotlinDefaults() {
    }

    /** A default value that cannot be used counts as none, and causes a warning. */
    public static boolean hasDefault(MethodParameter parameter, Consumer<String> warnings) {
        Method method = Objects.requireNonNull(parameter.getMethod());
        if (!KotlinDetector.isKotlinType(method.getDeclaringClass())) {
            return false;
        }
        boolean declaresDefaults = Stream.of(method.getDeclaringClass().getDeclaredMethods())
            .anyMatch(other -> other.getName().equals(method.getName() + "$default"));
        if (!KotlinDetector.isKotlinReflectPresent()) {
            if (declaresDefaults) {
                warnings.accept("ignores the default values of its parameters. Add the dependency org.jetbrains.kotlin:kotlin-reflect");
            }
            return false;
        }
        return Reflection.hasDefault(method, parameter.getParameterIndex(), warnings);
    }

    /** Whether the compiler has added this method, with a copy of the annotations of the function. */
    public static boolean isOverload(Method method) {
        return KotlinDetector.isKotlinType(method.getDeclaringClass()) && KotlinDetector.isKotlinReflectPresent()
            && Reflection.isOverload(method);
    }

    /** Throws what the method throws. */
    public static @Nullable Object invoke(Object bean, Method method, @Nullable Object[] arguments) throws Throwable {
        return Arrays.stream(arguments).anyMatch(OMITTED::equals) ? Reflection.invoke(bean, method, arguments)
            : AopUtils.invokeJoinpointUsingReflection(bean, method, arguments);
    }

    private static final class Reflection {
        /** Finding a method's function takes long. */
        private static final Map<Method, KFunction<?>> FUNCTIONS = new ConcurrentReferenceHashMap<>();

        static boolean isOverload(Method method) {
            return ReflectJvmMapping.getKotlinFunction(method) == null;
        }

        static boolean hasDefault(Method method, int index, Consumer<String> warnings) {
            KFunction<?> function = ReflectJvmMapping.getKotlinFunction(method);
            if (function == null || !function.getParameters().stream().filter(one -> one.getKind() != KParameter.Kind.INSTANCE).toList()
                    .get(index).isOptional()) {
                return false;
            }
            // the JVM's method takes the content of a value class, and Kotlin's function an instance
            if (function.getParameters().stream()
                    .anyMatch(one -> one.getType().getClassifier() instanceof KClass<?> type && type.isValue())) {
                warnings.accept("ignores the default values of its parameters, because one is of a value class."
                    + " Use the defaultValue of @Header");
                return false;
            }
            return true;
        }

        static @Nullable Object invoke(Object bean, Method method, @Nullable Object[] arguments) throws Throwable {
            KFunction<?> function = FUNCTIONS.computeIfAbsent(method, Reflection::accessible);
            List<KParameter> parameters = function.getParameters();
            Map<KParameter, @Nullable Object> given = new HashMap<>();
            int next = 0;
            for (KParameter parameter : parameters) {
                Object argument = parameter.getKind() == KParameter.Kind.INSTANCE ? bean : arguments[next++];
                if (!OMITTED.equals(argument)) {
                    given.put(parameter, argument);
                }
            }
            try {
                return function.callBy(given);
            } catch (Exception e) {
                throw e instanceof InvocationTargetException thrown ? thrown.getTargetException() : e;
            }
        }

        private static KFunction<?> accessible(Method method) {
            KFunction<?> function = Objects.requireNonNull(ReflectJvmMapping.getKotlinFunction(method));
            KCallablesJvm.setAccessible(function, true);
            return function;
        }
    }
}
