package dev.lockstep.worker.spi;

import dev.lockstep.step.Lockstep;
import jakarta.annotation.Resource;
import java.io.IOException;
import java.io.InputStream;
import java.lang.System.Logger.Level;
import java.lang.reflect.Field;
import java.net.URL;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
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

/** Tells an application at its deployment what follows from the data sources of its persistence units and beans. */
@NullMarked
@SuppressWarnings("BanJNDI") // the names are constants, or those that the application has declared
final class DataSourceAdvice {
    private static final System.Logger LOG = System.getLogger(DataSourceAdvice.class.getName());
    private static final String LOCKSTEP = "jdbc/lockstep";
    private static final String DEFAULT = "java:comp/DefaultDataSource";

    private DataSourceAdvice() {
    }

    /** Must run in the context of the application. Says nothing to one that neither has handlers nor applies steps. */
    static void give(Set<Class<?>> beanClasses, boolean hasHandlers) {
        try {
            List<Field> fields = beanClasses.stream().flatMap(type -> Stream.of(type.getDeclaredFields())).toList();
            if (hasHandlers || fields.stream().anyMatch(field -> field.getType() == Lockstep.class)) {
                Map<String, String> sources = ofUnits();
                fields.forEach(field -> add(field, sources));
                log(InitialContext.doLookup("java:app/AppName"), sources);
            }
        } catch (IOException | SAXException | ParserConfigurationException | NamingException | RuntimeException | LinkageError e) {
            LOG.log(Level.DEBUG, "the data sources of an application could not be read", e);
        }
    }

    private static void log(String application, Map<String, String> sources) {
        sources.forEach((user, source) -> {
            if (!isLockstep(source)) {
                LOG.log(Level.WARNING, application + ": " + user + " uses the data source " + source + ". Its changes are not in the same "
                    + "commit as steps and messages: with XA a crash can keep one without the other, and without XA a transaction that "
                    + "uses both fails. Use " + LOCKSTEP + ", or keep this work in transactions of its own");
            }
        });
        if (sources.values().stream().anyMatch(DataSourceAdvice::isLockstep)) {
            LOG.log(Level.INFO, application + ": statements on " + LOCKSTEP + " end after LOCKSTEP_STATEMENT_TIMEOUT_MS (29 s by default). "
                + "Put longer ones inside a dev.lockstep.step.StatementLimit");
        }
    }

    private static boolean isLockstep(String source) {
        try {
            return source.endsWith(LOCKSTEP) || InitialContext.doLookup(source).equals(InitialContext.doLookup(LOCKSTEP));
        } catch (NamingException e) {
            return false;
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
