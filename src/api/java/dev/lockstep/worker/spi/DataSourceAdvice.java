package dev.lockstep.worker.spi;

import dev.lockstep.step.Lockstep;
import dev.lockstep.worker.spi.ApplicationFaults.Fault;
import dev.lockstep.worker.spi.ApplicationFaults.Kind;
import jakarta.annotation.Resource;
import java.io.IOException;
import java.io.InputStream;
import java.lang.System.Logger.Level;
import java.lang.reflect.Field;
import java.net.URL;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.jspecify.annotations.NullMarked;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/**
 * Checks the data sources of an application's persistence units and beans, and reports problems in the log and as
 * {@linkplain ApplicationFaults faults}. For libraries that bring messages into an application's transactions.
 */
@NullMarked
@SuppressWarnings("BanJNDI") // the names are constants, or those that the application has declared
public final class DataSourceAdvice {
    private static final System.Logger LOG = System.getLogger(DataSourceAdvice.class.getName());
    private static final String LOCKSTEP = "jdbc/lockstep";
    private static final String DEFAULT = "java:comp/DefaultDataSource";
    private static final int MAX_USERS = 4;

    private DataSourceAdvice() {
    }

    /** Must run in the context of the application. Says nothing to one that neither has handlers nor applies steps. */
    static void give(Object owner, Set<Class<?>> beanClasses, boolean hasHandlers) {
        if ((hasHandlers || fields(beanClasses).anyMatch(field -> field.getType() == Lockstep.class)) && check(owner, beanClasses)) {
            LOG.log(Level.INFO, application() + ": statements on " + LOCKSTEP + " end after LOCKSTEP_STATEMENT_TIMEOUT_MS (29 s by "
                + "default). Put longer ones inside a dev.lockstep.step.StatementLimit");
        }
    }

    /**
     * Reports each second data source that the calling application declares. Must run in its context.
     *
     * @param owner of the faults
     * @param classes classes to inspect in addition to the application's CDI beans and session beans
     * @return the name of the application
     */
    public static String inspect(Object owner, Set<Class<?>> classes) {
        Set<Class<?>> all = new HashSet<>(classes);
        try {
            all.addAll(HandlerDeployment.beanClasses(InitialContext.doLookup("java:comp/BeanManager")));
        } catch (NamingException | RuntimeException e) {
            LOG.log(Level.DEBUG, "an application has no CDI", e);
        }
        check(owner, all);
        return application();
    }

    /** Reports a data source that a transaction with messages has enlisted, unless it is Lockstep's. */
    public static void used(Object owner, String application, String source) {
        if (!source.endsWith(LOCKSTEP)) {
            report(owner, source, application, "a transaction with messages");
        }
    }

    /** Like {@link #used}, for the calling application. Returns whether it is a second data source. */
    public static boolean enlisted(String source) {
        boolean isSecond = !isLockstep(source);
        if (isSecond) {
            used(Thread.currentThread().getContextClassLoader(), application(), source);
        }
        return isSecond;
    }

    /** Returns whether the application uses Lockstep's data source. */
    private static boolean check(Object owner, Set<Class<?>> classes) {
        Map<String, String> sources = new TreeMap<>();
        fields(classes).forEach(field -> add(field, sources));
        try {
            sources.putAll(ofUnits());
        } catch (IOException | SAXException | ParserConfigurationException | RuntimeException e) {
            LOG.log(Level.WARNING, application() + ": its persistence.xml cannot be read, so its data sources are not checked: " + e);
        }
        // only the server knows what an expression stands for, or the reference of another component
        sources.values().removeIf(source -> source.contains("${") || source.startsWith("java:comp/env/") && find(source).isEmpty());
        boolean usesLockstep = sources.values().removeIf(DataSourceAdvice::isLockstep);
        Map<String, List<String>> users = sources.keySet().stream().collect(Collectors.groupingBy(sources::get));
        users.forEach((source, all) -> report(owner, source, application(), all.size() <= MAX_USERS ? String.join(", ", all)
            : all.getFirst() + ", " + all.getLast() + " and " + (all.size() - 2) + " more"));
        return usesLockstep;
    }

    private static void report(Object owner, String source, String application, String users) {
        String message = application + " uses the data source " + source + " (" + users + "). Its changes are not in the same commit as "
            + "messages. With XA a crash could keep one and lose the other, so WildFly rolls back each transaction that uses both, and its "
            + "handler backs off. Without XA such a transaction always fails. Use " + LOCKSTEP + ", or make this name a second JNDI name "
            + "of it (docs/jms.md). If it need not commit with messages, name it in LOCKSTEP_ACCEPTED_DATA_SOURCES";
        if (ApplicationFaults.report(owner, new Fault(Kind.SECOND_DATA_SOURCE, source, null, message))) {
            LOG.log(Level.WARNING, message);
        }
    }

    private static String application() {
        return find("java:app/AppName").orElse("an application").toString();
    }

    /** Inherited ones too. */
    private static Stream<Field> fields(Set<Class<?>> classes) {
        return classes.stream().flatMap(type -> Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)).distinct()
            .flatMap(DataSourceAdvice::declaredFields);
    }

    private static Stream<Field> declaredFields(Class<?> type) {
        try {
            return Stream.of(type.getDeclaredFields());
        } catch (LinkageError ofAMissingLibrary) {
            return Stream.empty();
        }
    }

    /** Whether a JNDI name leads to Lockstep's pool. */
    public static boolean isLockstep(String source) {
        return source.endsWith(LOCKSTEP) || find(source).map(DataSourceAdvice::pool)
            .filter(pool -> find(LOCKSTEP).map(DataSourceAdvice::pool).equals(Optional.of(pool))).isPresent();
    }

    /** What is equal for all names of a pool. WildFly has one data source for it, but Payara makes one for each lookup. */
    private static Object pool(Object source) {
        try {
            Field field = Class.forName("com.sun.gjc.spi.base.AbstractDataSource", false, source.getClass().getClassLoader())
                .getDeclaredField("mcf");
            field.setAccessible(true);
            return field.getType().getMethod("getPoolName").invoke(field.get(source));
        } catch (NoSuchFieldException | NoSuchMethodException e) {
            LOG.log(Level.WARNING, "This version of Payara does not tell the pool of a data source, so a second name of " + LOCKSTEP
                + " is reported as another data source", e);
            return source;
        } catch (ReflectiveOperationException | RuntimeException onAnotherServer) {
            return source;
        }
    }

    private static Optional<Object> find(String jndiName) {
        try {
            return Optional.ofNullable(InitialContext.doLookup(jndiName));
        } catch (NamingException | RuntimeException missing) {
            return Optional.empty();
        }
    }

    private static void add(Field field, Map<String, String> sources) {
        Resource resource = field.getAnnotation(Resource.class);
        if (resource != null && field.getType().getName().equals("javax.sql.DataSource")) {
            String reference = resource.name().isEmpty() ? DEFAULT : resource.name().replaceFirst("^(?!java:)", "java:comp/env/");
            sources.put(field.getDeclaringClass().getName() + "." + field.getName(),
                Stream.of(resource.lookup(), resource.mappedName()).filter(name -> !name.isEmpty()).findFirst().orElse(reference));
        }
    }

    private static Map<String, String> ofUnits() throws IOException, SAXException, ParserConfigurationException {
        DocumentBuilderFactory parsers = DocumentBuilderFactory.newDefaultNSInstance();
        parsers.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
        Map<String, String> sources = new TreeMap<>();
        for (URL file : Collections.list(Thread.currentThread().getContextClassLoader().getResources("META-INF/persistence.xml"))) {
            try (InputStream content = file.openStream()) {
                NodeList units = parsers.newDocumentBuilder().parse(content).getElementsByTagNameNS("*", "persistence-unit");
                for (int i = 0; i < units.getLength(); i++) {
                    Element unit = (Element) units.item(i);
                    NodeList source = unit.getElementsByTagNameNS("*", "jta-data-source");
                    if (!unit.getAttribute("transaction-type").equals("RESOURCE_LOCAL")) {
                        sources.put("the persistence unit " + unit.getAttribute("name"),
                            source.getLength() == 0 ? DEFAULT : source.item(0).getTextContent().strip());
                    }
                }
            }
        }
        return sources;
    }
}
