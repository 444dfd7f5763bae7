package dev.lockstep.spring;

import java.io.File;
import java.lang.reflect.Method;
import java.util.List;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/**
 * Runs the tests of a class with the libraries of the newest Spring Boot in front of the tests' own, which have the oldest. Each test gets
 * a second instance of its class, for which JUnit calls no {@code @AfterEach}, so let the class be {@link AutoCloseable}.
 */
public final class OnNewestSpring implements InvocationInterceptor {
    private static ClassLoader loader;

    private static synchronized ClassLoader loader() throws Exception {
        if (loader == null) {
            loader = BootVersion.FOUR.newLoader(List.of(System.getProperty("java.class.path").split(File.pathSeparator)));
        }
        return loader;
    }

    @Override
    public void interceptTestMethod(Invocation<Void> invocation, ReflectiveInvocationContext<Method> call, ExtensionContext context)
            throws Throwable {
        invocation.skip();
        BootVersion.run(loader(), call.getExecutable(), call.getArguments().toArray());
    }

    @Override
    public void interceptTestTemplateMethod(Invocation<Void> invocation, ReflectiveInvocationContext<Method> call,
                                            ExtensionContext context) throws Throwable {
        interceptTestMethod(invocation, call, context);
    }
}
