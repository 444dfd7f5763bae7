package dev.lockstep.spring;

import dev.lockstep.testing.Tier;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;

/**
 * A test that runs with each {@link BootVersion} before a release, and otherwise with the newest. It has no parameters, and its class no
 * {@code @BeforeEach} or {@code @AfterEach}.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@TestTemplate
@ExtendWith(SpringTest.Versions.class)
@interface SpringTest {
    BootVersion[] value() default {BootVersion.FOUR, BootVersion.THREE};

    final class Versions implements TestTemplateInvocationContextProvider {
        /** CI also runs these classes with the oldest version. They cover what differs most: Jackson, Hibernate and health. */
        private static final Set<Class<?>> DIFFERING = Set.of(SpringHibernateIT.class, SpringLifecycleIT.class, SpringPayloadsIT.class,
            SpringTransactionsIT.class);

        @Override
        public boolean supportsTestTemplate(ExtensionContext context) {
            return true;
        }

        @Override
        public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(ExtensionContext context) {
            boolean runsAll = Tier.repeats() || !Tier.isQuick() && DIFFERING.contains(context.getRequiredTestClass());
            return Stream.of(context.getRequiredTestMethod().getAnnotation(SpringTest.class).value())
                .limit(runsAll ? Long.MAX_VALUE : 1).map(Run::new);
        }
    }

    record Run(BootVersion version) implements TestTemplateInvocationContext, InvocationInterceptor {
        @Override
        public String getDisplayName(int index) {
            return version.toString();
        }

        @Override
        public List<Extension> getAdditionalExtensions() {
            return List.of(this);
        }

        @Override
        public void interceptTestTemplateMethod(Invocation<Void> invocation, ReflectiveInvocationContext<Method> call,
                                                ExtensionContext context) throws Throwable {
            invocation.skip();
            version.run(call.getExecutable());
        }
    }
}
