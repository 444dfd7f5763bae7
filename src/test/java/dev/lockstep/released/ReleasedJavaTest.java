package dev.lockstep.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Code that was written against the libraries of a release still compiles and links. */
class ReleasedJavaTest {
    private static final Baseline BASELINE = new Baseline("java.txt");
    /** The packages below it are the provider's own, but for what {@link ServerNames} lists. */
    private static final String JMS = "dev.lockstep.jms";
    private static final List<Class<?>> TYPES = new ClassFileImporter()
        .importPackages("dev.lockstep.step", "dev.lockstep.queues", "dev.lockstep.worker.spi", "dev.lockstep.client",
            "dev.lockstep.testkit", "dev.lockstep.spring", JMS).stream()
        // a private class may extend one of an optional library
        .filter(type -> !type.getModifiers().contains(JavaModifier.PRIVATE))
        .filter(ReleasedJavaTest::isOfALibrary).<Class<?>>map(JavaClass::reflect).filter(ReleasedJavaTest::isVisible).toList();

    @Test
    void keepsEveryTypeAndMember() throws IOException {
        BASELINE.assertKeptBy(TYPES.stream().flatMap(ReleasedJavaTest::offer).toList());
    }

    @Test
    void demandsNoNewMethodOfImplementations() throws IOException {
        List<String> released = BASELINE.lines();
        List<String> demanded = TYPES.stream().filter(type -> released.contains(line(type, "can be extended")))
            .flatMap(type -> members(type).filter(ReleasedJavaTest::mustBeImplemented).map(member -> line(type, signature(member))))
            .filter(line -> !released.contains(line)).toList();
        assertEquals(List.of(), demanded, "Applications implement these types, so a new method needs a default");
    }

    @Test
    void addsNothingToARecordAnEnumOrASealedType() throws IOException {
        new Baseline("java-shapes.txt").assertKeptBy(TYPES.stream().flatMap(type -> shape(type).map(fact -> line(type, fact))).toList(),
            "Record patterns and switches rely on these lists, so they can neither grow nor shrink");
    }

    @Test
    void keepsEveryNameThatStandsInTheConfigurationOfAServer() throws Exception {
        new Baseline("server-names.txt").assertKeptBy(ServerNames.offer());
    }

    @Test
    void keepsEveryPropertyAndBeanOfTheStarter() throws IOException {
        new Baseline("starter-names.txt").assertKeptBy(StarterNames.offer());
    }

    private static boolean isOfALibrary(JavaClass type) {
        String file = type.getName().replaceFirst("\\$.*", "").replace('.', '/') + ".java";
        Stream<String> libraries = type.getPackageName().equals(JMS) ? Stream.of("jms") : Stream.of("api", "client", "testkit", "spring");
        return libraries.anyMatch(library -> Files.exists(Path.of("src", library, "java", file)));
    }

    private static boolean isVisible(Class<?> type) {
        return type == null || isVisible(type.getModifiers()) && isVisible(type.getEnclosingClass());
    }

    private static boolean isVisible(int modifiers) {
        return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
    }

    private static boolean mustBeImplemented(Member member) {
        return member instanceof Method method && Modifier.isAbstract(method.getModifiers()) && method.getDefaultValue() == null;
    }

    private static Stream<String> offer(Class<?> type) {
        List<String> facts = new ArrayList<>(List.of((type.isInterface() ? "interface" : "class") + typeParameters(type)));
        if (!type.isSealed() && !Modifier.isFinal(type.getModifiers())) {
            facts.add("can be extended");
        }
        supertypes(type).filter(other -> other != Object.class && isVisible(other)).forEach(other -> facts.add("is a " + other.getName()));
        members(type).map(ReleasedJavaTest::signature).forEach(facts::add);
        return facts.stream().map(fact -> line(type, fact));
    }

    private static Stream<String> shape(Class<?> type) {
        if (type.isRecord()) {
            return Stream.of("has the components " + Stream.of(type.getRecordComponents()).map(RecordComponent::getName).toList());
        }
        if (type.isEnum()) {
            return Stream.of("has the constants " + Stream.of(type.getEnumConstants()).map(one -> ((Enum<?>) one).name()).toList());
        }
        return Stream.ofNullable(type.getPermittedSubclasses())
            .map(subtypes -> "permits " + Stream.of(subtypes).map(Class::getName).sorted().toList());
    }

    private static String typeParameters(Class<?> type) {
        return type.getTypeParameters().length == 0 ? "" : "<" + names(type.getTypeParameters()) + ">";
    }

    /** What types of the JDK extend differs between its versions. */
    private static Stream<Class<?>> supertypes(Class<?> type) {
        return !isOurs(type) ? Stream.empty() : Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
            .flatMap(other -> Stream.concat(Stream.of(other), supertypes(other)));
    }

    private static boolean isOurs(Class<?> type) {
        return type.getName().startsWith("dev.lockstep.");
    }

    private static Stream<Member> members(Class<?> type) {
        return Stream.<Member[]>of(type.getDeclaredConstructors(), type.getDeclaredMethods(), type.getMethods(), type.getDeclaredFields())
            .flatMap(Stream::of).distinct()
            .filter(member -> isVisible(member.getModifiers()) && !member.isSynthetic() && isOurs(member.getDeclaringClass()))
            .filter(member -> Modifier.isPublic(member.getModifiers()) || !Modifier.isFinal(type.getModifiers()))
            .filter(member -> !List.of("equals", "hashCode", "toString").contains(member.getName()));
    }

    private static String signature(Member member) {
        String modifiers = Modifier.toString(member.getModifiers() & (Modifier.PUBLIC | Modifier.PROTECTED | Modifier.STATIC));
        if (member instanceof Field field) {
            return modifiers + " " + names(field.getGenericType()) + " " + field.getName();
        }
        Executable code = (Executable) member;
        String name = code instanceof Method method ? names(method.getGenericReturnType()) + " " + method.getName() : "new";
        String thrown = code.getExceptionTypes().length == 0 ? "" : " throws " + names(code.getExceptionTypes());
        return modifiers + " " + name + "(" + names(code.getGenericParameterTypes()) + ")" + thrown;
    }

    private static String names(Type... types) {
        return Stream.of(types).map(Type::getTypeName).collect(Collectors.joining(", "));
    }

    private static String line(Class<?> type, String fact) {
        return (type.getName() + ": " + fact).replace("dev.lockstep.", "").replace("java.lang.", "");
    }
}
