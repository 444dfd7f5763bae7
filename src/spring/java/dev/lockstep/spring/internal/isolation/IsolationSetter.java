package dev.lockstep.spring.internal.isolation;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.util.ClassUtils;

/**
 * A call that sets the isolation of a transaction definition, as a class file shows it. Nothing else shows a template that a method
 * creates or changes for one call.
 *
 * @param method the name of the method that makes the call
 * @param level empty unless it is a constant
 * @param isAtCreation whether the method runs while its bean is created
 * @param runsTransaction whether the method also runs a transaction
 * @param mayJoin false if the method gives each of its templates a propagation that joins no transaction
 */
@NullMarked
record IsolationSetter(String method, Optional<Isolation> level, boolean isAtCreation, boolean runsTransaction, boolean mayJoin) {
    private static final String OF_SPRING = "org/springframework/transaction/";
    private static final Set<String> INITIALIZERS = Set.of("<init>", "<clinit>", "afterPropertiesSet");
    private static final ClassValue<List<IsolationSetter>> DECLARED = new ClassValue<>() {
        @Override
        protected List<IsolationSetter> computeValue(Class<?> type) {
            return read(type);
        }
    };

    /** Leaves out {@code @Bean} methods, whose templates are beans or belong to one. */
    static List<IsolationSetter> declaredBy(Class<?> type) {
        return DECLARED.get(type);
    }

    private static List<IsolationSetter> read(Class<?> type) {
        try (InputStream file = type.getResourceAsStream(ClassUtils.getClassFileName(type))) {
            return file == null ? List.of()
                : ClassFile.of(ClassFile.DebugElementsOption.DROP_DEBUG, ClassFile.LineNumbersOption.DROP_LINE_NUMBERS)
                    .parse(file.readAllBytes()).methods().stream().filter(method -> !isAnnotated(method, "Bean"))
                    .flatMap(IsolationSetter::in).toList();
        } catch (IOException | IllegalArgumentException unreadable) {
            return List.of();
        }
    }

    private static Stream<IsolationSetter> in(MethodModel method) {
        List<CodeElement> code = method.code().map(body -> body.elementList()).orElse(List.of());
        List<Integer> setters = calls(code, "setIsolationLevel");
        if (setters.isEmpty()) {
            return Stream.empty();
        }
        String name = method.methodName().stringValue();
        boolean isAtCreation = INITIALIZERS.contains(name) || isAnnotated(method, "PostConstruct", "Autowired", "Inject");
        boolean runsTransaction = !calls(code, "execute").isEmpty() || !calls(code, "getTransaction").isEmpty();
        long templates = code.stream().filter(one -> one instanceof NewObjectInstruction created
            && created.className().asInternalName().equals(OF_SPRING + "support/TransactionTemplate")).count();
        long apart = calls(code, "setPropagationBehavior").stream().flatMap(call -> propagationAt(code, call).stream())
            .filter(propagation -> !TemplateIsolation.joins(propagation.value())).count();
        return setters.stream()
            .map(call -> new IsolationSetter(name, levelAt(code, call), isAtCreation, runsTransaction, apart < Math.max(1, templates)));
    }

    private static boolean isAnnotated(MethodModel method, String... simpleNames) {
        return method.findAttribute(Attributes.runtimeVisibleAnnotations()).stream().flatMap(all -> all.annotations().stream())
            .anyMatch(one -> List.of(simpleNames).contains(one.classSymbol().displayName()));
    }

    /** The places of the calls of a method of Spring's transactions, and of its variants such as {@code …Name}. */
    private static List<Integer> calls(List<CodeElement> code, String method) {
        return IntStream.range(0, code.size()).filter(place -> code.get(place) instanceof InvokeInstruction call
            && call.owner().asInternalName().startsWith(OF_SPRING) && call.name().stringValue().startsWith(method)
            && call.typeSymbol().parameterCount() == 1).boxed().toList();
    }

    private static Optional<Isolation> levelAt(List<CodeElement> code, int call) {
        return Stream.of(Isolation.values()).filter(one -> isArgument(code, call, one, "ISOLATION_", one.value())).findFirst();
    }

    private static Optional<Propagation> propagationAt(List<CodeElement> code, int call) {
        return Stream.of(Propagation.values()).filter(one -> isArgument(code, call, one, "PROPAGATION_", one.value())).findFirst();
    }

    /** As its number, as its name with the prefix, or as {@code constant.value()}. */
    private static boolean isArgument(List<CodeElement> code, int call, Enum<?> constant, String prefix, int number) {
        return switch (code.get(call - 1)) {
            case ConstantInstruction literal -> Set.<Object>of(number, prefix + constant.name()).contains(literal.constantValue());
            case InvokeInstruction value -> value.name().equalsString("value") && code.get(call - 2) instanceof FieldInstruction field
                && field.owner().asInternalName().startsWith(OF_SPRING) && field.name().equalsString(constant.name());
            default -> false;
        };
    }
}
