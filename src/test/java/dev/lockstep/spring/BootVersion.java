package dev.lockstep.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.client.LockstepClient;
import dev.lockstep.jms.LockstepConnectionFactory;
import dev.lockstep.run.LocalPostgres;
import dev.lockstep.step.Push;
import dev.lockstep.testing.Maven;
import dev.lockstep.testkit.TestedLockstep;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.awaitility.Awaitility;

/**
 * A Spring Boot that the starter supports, with the libraries that it chooses for an application. It has a class loader of its own, so one
 * JVM and one server are enough for both.
 */
enum BootVersion {
    THREE("Spring Boot 3.5"),
    FOUR("Spring Boot 4");

    private final String title;
    private ClassLoader loader;

    BootVersion(String title) {
        this.title = title;
    }

    /** Runs a test method, on a new instance of its class as this Spring Boot sees it. */
    void run(Method test) throws Throwable {
        run(loader(), test);
    }

    /** The arguments must be of the JDK's types. An instance that is {@link AutoCloseable} is closed afterwards. */
    static void run(ClassLoader loader, Method test, Object... arguments) throws Throwable {
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        Thread.currentThread().setContextClassLoader(loader);
        try {
            Class<?> type = loader.loadClass(test.getDeclaringClass().getName());
            Constructor<?> constructor = type.getDeclaredConstructor();
            Method method = type.getDeclaredMethod(test.getName(), test.getParameterTypes());
            constructor.setAccessible(true);
            method.setAccessible(true);
            Object instance = constructor.newInstance();
            try (AutoCloseable _ = instance instanceof AutoCloseable closeable ? closeable : null) {
                method.invoke(instance, arguments);
            }
        } catch (InvocationTargetException e) {
            throw e.getCause();
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }

    /** Tests see another copy of this class, so they reach their loader through an interface of the JDK. */
    private static final class Loader extends URLClassLoader implements Consumer<URL> {
        static {
            registerAsParallelCapable();
        }

        Loader(String name, URL[] path) {
            super(name, path, ClassLoader.getPlatformClassLoader());
        }

        @Override
        public void accept(URL folder) {
            addURL(folder);
        }
    }

    /** Gives the Spring Boot of the calling test more classes. */
    @SuppressWarnings("unchecked")
    static void addToClassPath(Path folder) throws IOException {
        ((Consumer<URL>) BootVersion.class.getClassLoader()).accept(folder.toUri().toURL());
    }

    /** Compiles a class of {@code src/test/resources/spring} for the Spring Boot of the calling test. */
    static Class<?> compile(String name, UnaryOperator<String> edit) throws IOException, ClassNotFoundException {
        String file = name.substring(name.lastIndexOf('.') + 1) + ".java";
        String source = Files.readString(Path.of(System.getProperty("test.project.directory"), "src/test/resources/spring", file));
        Path folder = Files.createTempDirectory(Path.of(System.getProperty("test.build.directory")), "compiled");
        Path edited = Files.writeString(folder.resolve(file), edit.apply(source));
        assertEquals(0, ToolProvider.getSystemJavaCompiler()
            .run(null, null, null, "-proc:none", "-cp", classPath(), "-d", folder.toString(), edited.toString()));
        addToClassPath(folder);
        return Class.forName(name);
    }

    /** The class path of the calling test. */
    static String classPath() {
        return Stream.of(((URLClassLoader) BootVersion.class.getClassLoader()).getURLs())
            .map(url -> Path.of(URI.create(url.toString())).toString()).collect(Collectors.joining(File.pathSeparator));
    }

    /** The same without the libraries whose file names begin with a match. */
    static List<String> classPathWithout(String libraries) {
        return Stream.of(classPath().split(File.pathSeparator))
            .filter(jar -> !Path.of(jar).getFileName().toString().matches("(" + libraries + ").*\\.jar")).toList();
    }

    /** Runs a public class as an application that lacks these libraries. */
    static void runWithout(String libraries, Class<? extends Runnable> type) throws Exception {
        runOn(classPathWithout(libraries), type);
    }

    /** Runs a public class as an application that also has the libraries of these profiles of the POM. */
    static void runWith(String profiles, Class<? extends Runnable> type) throws Exception {
        runOn(List.of((classPath() + File.pathSeparator + resolve(profiles)).split(File.pathSeparator)), type);
    }

    private static void runOn(List<String> jars, Class<? extends Runnable> type) throws Exception {
        List<URL> path = new ArrayList<>();
        for (String jar : jars) {
            path.add(Path.of(jar).toUri().toURL());
        }
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        Loader other = new Loader(type.getSimpleName(), path.toArray(URL[]::new));
        Thread.currentThread().setContextClassLoader(other);
        try {
            ((Runnable) other.loadClass(type.getName()).getConstructor().newInstance()).run();
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }

    private synchronized ClassLoader loader() throws Exception {
        if (loader == null) {
            loader = newLoader(List.of());
        }
        return loader;
    }

    /** A loader that has these jars behind the libraries of this Spring Boot. */
    ClassLoader newLoader(List<String> further) throws Exception {
        Set<URL> path = new LinkedHashSet<>(lockstep());
        for (String jar : Stream.concat(Stream.of(resolve(name()).split(File.pathSeparator)), further.stream()).toList()) {
            path.add(Path.of(jar).toUri().toURL());
        }
        ClassLoader made = new Loader(title, path.toArray(URL[]::new));
        // DriverManager looks for drivers only once
        Class.forName("org.postgresql.Driver", true, made);
        Class.forName("org.h2.Driver", true, made);
        made.loadClass(Awaitility.class.getName()).getMethod("setDefaultTimeout", Duration.class).invoke(null, Duration.ofMinutes(1));
        return made;
    }

    /** The tests, the libraries, and the folders with their resources. */
    private static List<URL> lockstep() throws IOException {
        List<URL> path = new ArrayList<>();
        for (Class<?> type : List.of(BootVersion.class, LockstepTemplate.class, TestedLockstep.class, LockstepClient.class, Push.class,
                LocalPostgres.class, LockstepConnectionFactory.class)) {
            path.add(type.getProtectionDomain().getCodeSource().getLocation());
        }
        Collections.list(BootVersion.class.getClassLoader().getResources("")).stream().filter(root -> root.getProtocol().equals("file"))
            .forEach(path::add);
        return path;
    }

    /** The libraries of these profiles of the POM. */
    static String resolve(String profiles) throws IOException, InterruptedException {
        Path pom = Path.of(System.getProperty("test.project.directory"), "src/test/resources/spring/pom.xml");
        Path folder = Files.createDirectories(Path.of(System.getProperty("test.build.directory"), "spring-boot-" + profiles));
        Path file = folder.resolve("class-path-" + Files.readString(pom).hashCode());
        if (!Files.exists(file)) {
            Maven.run(folder, List.of("-f", pom.toString(), "-P" + profiles, "-Dmdep.outputFile=" + file,
                "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:build-classpath"));
        }
        return Files.readString(file).strip();
    }

    @Override
    public String toString() {
        return title;
    }
}
