package dev.lockstep.spring;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.testing.TestQueue;
import dev.lockstep.worker.spi.HandlerResult;
import java.lang.annotation.Annotation;
import java.lang.invoke.MethodHandles;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import net.bytebuddy.ByteBuddy;
import net.bytebuddy.description.annotation.AnnotationDescription;
import net.bytebuddy.dynamic.loading.ClassLoadingStrategy;
import net.bytebuddy.implementation.SuperMethodCall;
import net.bytebuddy.matcher.ElementMatchers;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.springframework.aop.Advisor;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.annotation.AnnotationMatchingPointcut;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Scope;
import org.springframework.context.annotation.ScopedProxyMode;
import org.springframework.core.SpringVersion;
import org.springframework.core.env.Environment;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.jdbc.core.JdbcTemplate;

/** The work of a call that has failed never commits, whatever is around the listener. */
class SpringAdviceIT extends OnSharedServer {
    /** Its first two calls pay, and then fail. */
    public static class Payments {
        @Autowired
        private JdbcTemplate jdbc;
        @Autowired
        private AtomicInteger calls;

        @LockstepListener(queue = "${queue}", group = "g", retryDelay = "0s")
        public HandlerResult pay(String failure) {
            int call = calls.incrementAndGet();
            jdbc.update("insert into spring_row (name) values (?)", "call " + call);
            if (call < 3 && failure.equals("throws")) {
                throw new IllegalStateException("the gateway timed out");
            }
            return call < 3 ? HandlerResult.retry(Duration.ZERO) : HandlerResult.completed();
        }
    }

    @Scope(scopeName = "prototype", proxyMode = ScopedProxyMode.TARGET_CLASS)
    static class ScopedPayments extends Payments {
    }

    static class Advice {
        @Bean
        static Advisor around(Environment environment) {
            MethodInterceptor advice = call -> switch (environment.getRequiredProperty("advice")) {
                case "swallows" -> {
                    attempt(call);
                    yield HandlerResult.completed();
                }
                case "repeats for ever" -> {
                    Object result;
                    do {
                        result = attempt(call);
                    } while (!HandlerResult.completed().equals(result));
                    yield result;
                }
                case "gives up" -> attempt(call) == null ? HandlerResult.deadLetter("the fallback gives up") : null;
                default -> new SimpleAsyncTaskExecutor().submit(() -> attempt(call)).get();
            };
            return new DefaultPointcutAdvisor(AnnotationMatchingPointcut.forMethodAnnotation(LockstepListener.class), advice);
        }

        private static Object attempt(MethodInvocation call) {
            try {
                return ((ProxyMethodInvocation) call).invocableClone().proceed();
            } catch (Throwable swallowed) {
                return null;
            }
        }
    }

    static class Opaque {
        @Bean
        Payments payments() {
            ProxyFactory proxy = new ProxyFactory(new Payments());
            proxy.addAdvice((MethodInterceptor) MethodInvocation::proceed);
            proxy.setOpaque(true);
            return (Payments) proxy.getProxy();
        }
    }

    private final TestQueue queue = new TestQueue();
    private final Application application = new Application().with("queue", queue.name());

    /** That of Spring Retry, or of Spring 7. No class path has both, so the annotations are added here. */
    @SpringTest
    void retryablePaysOnce() throws ClassNotFoundException {
        boolean isBuiltIn = !SpringVersion.getVersion().startsWith("6.");
        String annotations = isBuiltIn ? "org.springframework.resilience.annotation." : "org.springframework.retry.annotation.";
        Class<?> retried = new ByteBuddy().subclass(Payments.class)
            .annotateType(annotation(annotations + (isBuiltIn ? "EnableResilientMethods" : "EnableRetry")))
            .method(ElementMatchers.named("pay")).intercept(SuperMethodCall.INSTANCE).annotateMethod(annotation(annotations + "Retryable"))
            .make().load(getClass().getClassLoader(),
                ClassLoadingStrategy.UsingLookup.of(MethodHandles.lookup())).getLoaded();
        assertEquals(List.of("call 3"), paid("throws", retried));
    }

    private static AnnotationDescription annotation(String name) throws ClassNotFoundException {
        return AnnotationDescription.Builder.ofType(Class.forName(name).asSubclass(Annotation.class)).build();
    }

    @SpringTest
    void adviceThatHidesAFailureCommitsNothingOfIt() {
        for (String advice : List.of("swallows", "repeats for ever")) {
            application.with("advice", advice);
            assertEquals(advice.equals("swallows") ? List.of() : List.of("call 3"), paid("throws", Payments.class, Advice.class), advice);
            assertEquals(List.of("call 3"), paid("returns", ScopedPayments.class, Advice.class), advice);
        }
        assertEquals(List.of(), queue.deadLetters());
    }

    @SpringTest
    void aFallbackMayGiveTheMessageUp() {
        application.with("advice", "gives up");
        assertEquals(List.of(), paid("throws", Payments.class, Advice.class));
        assertTrue(queue.deadLetters().toString().contains("the fallback gives up"));
    }

    @SpringTest
    void aListenerDoesNotRunOutsideTheThreadOfItsTransaction() {
        application.with("advice", "changes the thread");
        assertEquals(List.of(), paid("throws", Payments.class, Advice.class));
        assertTrue(queue.deadLetters().toString().contains("another thread"));
    }

    @SpringTest
    void aProxyThatCannotBeWatchedIsRefused() {
        application.assertRefused("opaque proxy", Opaque.class, AtomicInteger.class);
    }

    private List<String> paid(String failure, Class<?>... beans) {
        Row.createTable();
        Class<?>[] all = Stream.concat(Stream.of(beans), Stream.of(AtomicInteger.class))
            .toArray(Class<?>[]::new);
        try (ConfigurableApplicationContext context = application.start(all)) {
            queue.push(failure);
            await().until(() -> queue.depth("g") == 0 && context.isRunning());
        }
        return Row.names();
    }
}
