package dev.lockstep.install;

import dev.lockstep.install.Application.Content;
import dev.lockstep.install.Application.Definition;
import dev.lockstep.jms.wildfly.DefinitionOptions;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.jboss.jandex.AnnotationInstance;
import org.jboss.jandex.AnnotationTarget;
import org.jboss.jandex.AnnotationValue;
import org.jboss.jandex.ClassInfo;
import org.jboss.jandex.Index;
import org.jspecify.annotations.NullMarked;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/** Reads the classes and descriptors of a deployment for what WildFly's management does not tell. It runs none of them. */
@NullMarked
final class ContentReader {
    private static final Pattern JNDI_NAME = Pattern.compile("(java:|jdbc/)[\\w/.-]+");
    /** Frameworks mention all that they could use. */
    private static final Pattern LIBRARY = Pattern.compile("(.*/)?(jakarta|org/(springframework|apache|hibernate|jboss)|io/(opentelemetry"
        + "|micrometer))/.*");
    private static final String DATA_SOURCE = "javax.sql.DataSource";

    private final Map<String, Path> overlays;
    private final Set<String> dataSources = new TreeSet<>();
    private final Set<String> names = new TreeSet<>();
    private final Map<String, String> references = new HashMap<>();
    private final Set<String> unmapped = new TreeSet<>();
    private final Map<String, String> adapters = new HashMap<>();
    private final List<Definition> definitions = new ArrayList<>();
    private final Set<String> packages = new TreeSet<>();
    private final OwnCode ownCode = new OwnCode();
    private boolean usesJms;
    private boolean usesObjectMessages;
    private boolean readsRedelivered;

    private ContentReader(Map<String, Path> overlays) {
        this.overlays = overlays;
    }

    /**
     * @param deployment an archive or a folder
     * @param overlays the files that replace or join those of the deployment, by their path in it
     */
    static Content read(Path deployment, Map<String, Path> overlays) throws IOException {
        ContentReader reader = new ContentReader(overlays);
        reader.archive(deployment, "");
        for (Map.Entry<String, Path> overlay : overlays.entrySet()) {
            reader.file(overlay.getValue(), overlay.getKey());
        }
        return reader.content();
    }

    private Content content() {
        Set<String> used = Stream.concat(dataSources.stream().map(name -> references.getOrDefault(local(name), name)),
            unmapped.stream().map(name -> references.getOrDefault(local(name), Jndi.DEFAULT_DATA_SOURCE)))
            .map(Jndi::full).collect(Collectors.toCollection(TreeSet::new));
        return new Content(usesJms, usesObjectMessages, readsRedelivered, used, names, adapters, definitions, packages,
            ownCode.among(packages));
    }

    private static String local(String name) {
        return name.replaceFirst("^java:(comp|module)/env/", "");
    }

    private void archive(Path archive, String prefix) throws IOException {
        if (Files.isDirectory(archive)) {
            try (Stream<Path> files = Files.walk(archive, FileVisitOption.FOLLOW_LINKS)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    String path = prefix + archive.relativize(file);
                    if (!overlays.containsKey(path)) {
                        file(file, path);
                    }
                }
            }
        } else {
            try (FileSystem zip = FileSystems.newFileSystem(archive)) {
                archive(zip.getPath("/"), prefix);
            }
        }
    }

    private void file(Path file, String path) throws IOException {
        if (path.matches(".*\\.[jw]ar")) {
            archive(file, path + "/");
        } else if (path.endsWith(".class") && !LIBRARY.matcher(path).matches()) {
            type(Files.readAllBytes(file), path);
        } else if (path.matches("(.*/)?(META|WEB)-INF/([^/]*|classes/[^/]*|spring/.*)\\.xml")) {
            descriptor(Files.readAllBytes(file));
        } else if (path.matches("(.*/)?(META-INF|WEB-INF/classes)/[^/]*\\.(properties|ya?ml)")) {
            mention(Files.readString(file, StandardCharsets.ISO_8859_1).replaceAll("(?m)^\\s*#.*", ""));
        }
    }

    private void mention(String text) {
        JNDI_NAME.matcher(text).results().forEach(name -> names.add(Jndi.full(name.group())));
    }

    private void type(byte[] bytes, String path) throws IOException {
        String text = new String(bytes, StandardCharsets.ISO_8859_1);
        boolean mentionsJms = text.contains("jakarta/jms/") || text.contains("org/springframework/jms/");
        usesJms |= mentionsJms;
        ownCode.add(path, mentionsJms);
        usesObjectMessages |= text.contains("jakarta/jms/ObjectMessage")
            || text.contains("Ljava/io/Serializable;)Ljakarta/jms/JMSProducer;");
        readsRedelivered |= text.contains("getJMSRedelivered");
        mention(text);
        if (text.contains("java/io/Serializable")) {
            packages.add(Objects.toString(Index.singleClass(bytes).name().packagePrefix(), ""));
        }
        if (text.contains("jakarta/jms/") || text.contains("javax/sql/DataSource") || text.contains("/ResourceAdapter;")) {
            ClassInfo type = Index.singleClass(bytes);
            type.annotations().forEach(annotation -> annotation(type, annotation));
        }
    }

    private void annotation(ClassInfo type, AnnotationInstance annotation) {
        switch (annotation.name().toString()) {
            case "org.jboss.ejb3.annotation.ResourceAdapter" -> adapters.put(type.name().toString(), text(annotation, "value"));
            case "jakarta.annotation.Resource" -> resource(annotation);
            case "jakarta.jms.JMSDestinationDefinition" -> definition(annotation, false);
            case "jakarta.jms.JMSConnectionFactoryDefinition" -> definition(annotation, true);
            case "jakarta.jms.JMSDestinationDefinitions", "jakarta.jms.JMSConnectionFactoryDefinitions" ->
                Stream.of(annotation.value().asNestedArray()).forEach(one -> annotation(type, one));
            default -> { }
        }
    }

    private void resource(AnnotationInstance resource) {
        AnnotationTarget target = resource.target();
        String type = switch (target.kind()) {
            case FIELD -> target.asField().type().toString();
            case METHOD -> target.asMethod().parameterTypes().stream().map(Object::toString).collect(Collectors.joining());
            default -> text(resource, "type");
        };
        if (type.equals(DATA_SOURCE)) {
            String name = text(resource, "name");
            Stream.of(text(resource, "lookup"), text(resource, "mappedName"), name.matches("java:(?!comp/env/).*") ? name : "")
                .filter(lookup -> !lookup.isEmpty()).findFirst().ifPresentOrElse(dataSources::add, () -> unmapped.add(name));
        }
    }

    private void definition(AnnotationInstance annotation, boolean isFactory) {
        Set<String> options = new TreeSet<>();
        AnnotationValue properties = annotation.value("properties");
        for (String property : properties == null ? new String[0] : properties.asStringArray()) {
            options.add(DefinitionOptions.of(property.replaceFirst("=.*", ""), property.replaceFirst("[^=]*=?", "")));
        }
        define(new Definition(text(annotation, "name"), isFactory, text(annotation, "resourceAdapter"), options),
            text(annotation, "password"));
    }

    private void define(Definition definition, String password) {
        if (!password.isEmpty()) {
            definition.options().add("password");
        }
        definitions.add(definition);
    }

    private static String text(AnnotationInstance annotation, String name) {
        AnnotationValue value = annotation.value(name);
        return value == null ? "" : value.asString();
    }

    private void descriptor(byte[] bytes) throws IOException {
        try {
            DocumentBuilderFactory parsers = DocumentBuilderFactory.newDefaultNSInstance();
            parsers.setFeature("http://apache.org/xml/features/nonvalidating/load-external-dtd", false);
            parsers.setFeature("http://xml.org/sax/features/external-general-entities", false);
            parsers.setFeature("http://xml.org/sax/features/external-parameter-entities", false);
            DocumentBuilder parser = parsers.newDocumentBuilder();
            parser.setErrorHandler(new DefaultHandler());
            element(parser.parse(new ByteArrayInputStream(bytes)).getDocumentElement());
        } catch (SAXException | ParserConfigurationException notWellFormed) {
            mention(new String(bytes, StandardCharsets.ISO_8859_1));
        }
    }

    private void element(Element element) {
        switch (element.getLocalName()) {
            case "data-source" -> {
                // to declare one is not to use it
                return;
            }
            case "persistence-unit" -> {
                if (!element.getAttribute("transaction-type").equals("RESOURCE_LOCAL")) {
                    String name = text(element, "jta-data-source");
                    dataSources.add(name.isEmpty() ? Jndi.DEFAULT_DATA_SOURCE : name);
                }
            }
            case "resource-ref" -> Stream.of("jndi-name", "lookup-name", "mapped-name").map(tag -> text(element, tag))
                .filter(name -> !name.isEmpty()).findFirst().ifPresent(name -> references.put(local(text(element, "res-ref-name")), name));
            case "resource-adapter-binding" -> adapters.put(text(element, "ejb-name"), text(element, "resource-adapter-name"));
            case "jms-destination", "jms-connection-factory" -> definition(element);
            default -> { }
        }
        IntStream.range(0, element.getAttributes().getLength()).forEach(i -> mention(element.getAttributes().item(i).getNodeValue()));
        List<Element> children = children(element);
        if (children.isEmpty()) {
            mention(element.getTextContent());
        }
        children.forEach(this::element);
    }

    private void definition(Element element) {
        Set<String> options = new TreeSet<>();
        children(element).stream().filter(child -> child.getLocalName().equals("property"))
            .forEach(property -> options.add(DefinitionOptions.of(text(property, "name"), text(property, "value"))));
        define(new Definition(text(element, "name"), element.getLocalName().endsWith("factory"), text(element, "resource-adapter"),
            options), text(element, "password"));
    }

    private static String text(Element parent, String tag) {
        return children(parent).stream().filter(child -> child.getLocalName().equals(tag)).map(child -> child.getTextContent().strip())
            .findFirst().orElse("");
    }

    private static List<Element> children(Element parent) {
        NodeList nodes = parent.getChildNodes();
        return IntStream.range(0, nodes.getLength()).mapToObj(nodes::item).filter(Element.class::isInstance).map(Element.class::cast)
            .toList();
    }
}
