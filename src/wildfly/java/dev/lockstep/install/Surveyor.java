package dev.lockstep.install;

import dev.lockstep.install.Application.Bean;
import dev.lockstep.install.Application.Content;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.nio.file.ProviderNotFoundException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jboss.dmr.ModelNode;
import org.jboss.dmr.Property;
import org.jspecify.annotations.NullMarked;
import org.postgresql.Driver;

/** Reads a server, and changes nothing. */
@NullMarked
final class Surveyor {
    private static final Model ROOT = Model.root(new ModelNode());
    private static final List<String> SUBSYSTEMS = List.of("datasources", "ee", "ejb3", "io", "messaging-activemq", "naming",
        "resource-adapters");

    private final Server server;
    private final List<Finding> gaps = new ArrayList<>();

    Surveyor(Server server) {
        this.server = server;
    }

    /** What it could not read. */
    List<Finding> gaps() {
        return gaps;
    }

    /** The server's folders and files. */
    Model environment() {
        return runtime(ROOT.at("core-service", "server-environment"));
    }

    /** The attributes of a resource, also those of its run time. */
    Model runtime(Model resource) {
        ModelNode read = resource.operation("read-resource");
        read.get("include-runtime").set(true);
        read.get("attributes-only").set(true);
        return new Model(resource.address(), server.ask(read));
    }

    Survey survey(Archive archive, boolean readsContent) {
        Survey.Settings settings = new Survey.Settings(resolve(archive.dataSourceAttribute("connection-url")),
            number(resolve(archive.dataSourceAttribute("max-pool-size"))), 1 + list("${lockstep.cells:}").size(),
            list("${lockstep.accepted-data-sources:}").stream().map(Jndi::full).collect(Collectors.toSet()));
        List<Application> applications = deployments().stream().filter(deployment -> !Archive.DEPLOYMENTS.contains(deployment.name()))
            .map(deployment -> application(deployment, readsContent ? content(deployment) : Content.NONE)).toList();
        return new Survey(configuration(true), configuration(false), settings, applications, waiting());
    }

    /** Logs in as Lockstep's data source will, and returns cause and remedy if its search path is unsafe. */
    Optional<String> searchPathFault(Archive archive) {
        String url = resolve(archive.dataSourceAttribute("connection-url"));
        Properties login = new Properties();
        login.putAll(Map.of("user", resolve(archive.dataSourceAttribute("user-name")),
            "password", resolve(archive.dataSourceAttribute("password")), "loginTimeout", "30"));
        try (Connection connection = Optional.ofNullable(new Driver().connect(url, login))
                .orElseThrow(() -> new SQLException("LOCKSTEP_PG_URL does not begin with jdbc:postgresql:"))) {
            return SearchPathRule.fault(connection, resolve(SearchPathRule.SCHEMAS));
        } catch (SQLException e) {
            gaps.add(Finding.stop("The search path in " + DataSourceCheck.database(url) + " cannot be read, so it is not checked: "
                + String.valueOf(e.getMessage()).replace(url, "LOCKSTEP_PG_URL"), "Start the server with the database's variables. If only"
                + " the server can log in, check the path yourself (docs/production.md)."));
            return Optional.empty();
        }
    }

    private static int number(String poolMax) {
        if (!poolMax.matches("\\d{1,9}")) {
            throw new Refusal("LOCKSTEP_POOL_MAX in the server's environment is no number: " + poolMax);
        }
        return Integer.parseInt(poolMax);
    }

    /** The address of Lockstep's console, if it runs. */
    Optional<String> console() {
        return Console.address(runtime(ROOT.at("socket-binding-group", "standard-sockets", "socket-binding", "lockstep")),
            runtime(ROOT.at("deployment", Archive.WAR, "subsystem", "undertow")));
    }

    boolean hasExtension() {
        ModelNode read = ROOT.operation("read-children-names");
        read.get("child-type").set("subsystem");
        return server.execute(read).asList().contains(new ModelNode(Survey.ADAPTER));
    }

    /** Those that are enabled. */
    List<Model> deployments() {
        return all(ROOT.at("deployment", "*")).stream().filter(deployment -> deployment.text("enabled").equals("true")).toList();
    }

    /** What failed when the server last started or reloaded. */
    List<Model> bootErrors() {
        return server.execute(ROOT.at("core-service", "management").operation("read-boot-errors")).asListOrEmpty().stream()
            .map(Model::root).toList();
    }

    Map<String, Long> waiting() {
        Map<String, Long> waiting = new TreeMap<>();
        for (Model queue : all(ROOT.at("subsystem", "messaging-activemq", "server", "*", "runtime-queue", "*"))) {
            long count = queue.value("message-count").asLong(0);
            if (count > 0) {
                waiting.merge(queue.name(), count, Long::sum);
            }
        }
        return waiting;
    }

    private Model configuration(boolean resolved) {
        ModelNode root = new ModelNode();
        Stream.concat(SUBSYSTEMS.stream().map(name -> ROOT.at("subsystem", name)), Stream.of(ROOT.at("socket-binding-group", "*")))
            .flatMap(part -> read(part, Map.of("recursive", true, "include-defaults", false, "resolve-expressions", resolved)).stream())
            .forEach(part -> root.get(part.address().toArray(String[]::new)).set(part.node()));
        return Model.root(root);
    }

    private List<Model> all(Model pattern) {
        return read(pattern, Map.of("include-runtime", true, "attributes-only", true));
    }

    /** The resources that exist at an address, which may have wildcards. */
    private List<Model> read(Model address, Map<String, Boolean> flags) {
        ModelNode read = address.operation("read-resource");
        flags.forEach((flag, value) -> read.get(flag).set(value));
        ModelNode result = server.ask(read);
        if (!address.address().contains("*")) {
            return result.isDefined() ? List.of(new Model(address.address(), result)) : List.of();
        }
        return result.asListOrEmpty().stream().filter(one -> one.hasDefined("result"))
            .map(one -> new Model(Model.steps(one.get("address")), one.get("result"))).toList();
    }

    private String resolve(String expression) {
        ModelNode resolve = ROOT.operation("resolve-expression");
        resolve.get("expression").set(expression);
        return server.ask(resolve).asString(expression);
    }

    private List<String> list(String expression) {
        return Stream.of(resolve(expression).split(",")).map(String::strip).filter(item -> !item.isEmpty()).toList();
    }

    private Application application(Model deployment, Content content) {
        List<Bean> beans = Stream.of(deployment, deployment.at("subdeployment", "*"))
            .flatMap(module -> all(module.at("subsystem", "ejb3", "message-driven-bean", "*")).stream())
            .map(bean -> bean(bean, content.adapters())).toList();
        return new Application(deployment.name(), deployment.text("status").equals("OK"), beans, content);
    }

    private Bean bean(Model bean, Map<String, String> adapters) {
        Map<String, String> properties = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        if (bean.at("activation-config").exists()) {
            for (Property property : bean.value("activation-config").asPropertyList()) {
                properties.put(property.getName(), property.getValue().asString().strip());
            }
        }
        String adapter = Stream.of(bean.name(), "*", bean.text("component-class-name")).map(adapters::get).filter(Objects::nonNull)
            .findFirst().map(this::resolve).orElse("");
        return new Bean(bean.name(), Survey.adapterName(adapter), !bean.text("transaction-type").equalsIgnoreCase("BEAN"), properties);
    }

    private Content content(Model deployment) {
        if (!deployment.text("runtime-name").matches(".*\\.[jwe]ar")) {
            return Content.NONE;
        }
        try {
            Content content = ContentReader.read(file(Model.root(deployment.value("content").get(0))), overlays(deployment));
            return new Content(content.usesJms(), content.usesObjectMessages(), content.readsRedelivered(), content.dataSources().stream()
                .map(name -> name.contains("${") ? Jndi.full(resolve(name.substring(name.startsWith("java:/${") ? 6 : 0))) : name)
                .collect(Collectors.toSet()), content.names(), content.adapters(), content.definitions(), content.packages(),
                content.ownPackages());
        } catch (IOException | UncheckedIOException | ProviderNotFoundException | IllegalArgumentException e) {
            gaps.add(Finding.stop("The files of " + deployment.name() + " cannot be read, so it is not checked: " + e,
                "Run the installer as the user of the server."));
            return Content.NONE;
        }
    }

    private Map<String, Path> overlays(Model deployment) {
        Map<String, Path> files = new HashMap<>();
        for (Model link : all(ROOT.at("deployment-overlay", "*", "deployment", "*"))) {
            if (deployment.text("runtime-name").matches(Pattern.quote(link.name()).replace("*", "\\E.*\\Q"))) {
                for (Model file : read(ROOT.at(link.address().subList(0, 2)).at("content", "*"), Map.of())) {
                    files.put(file.name().replaceFirst("^/", ""), stored(file.value("content")));
                }
            }
        }
        return files;
    }

    private Path file(Model content) {
        if (content.at("hash").exists()) {
            return stored(content.value("hash"));
        }
        String base = content.text("relative-to");
        Path path = Path.of(resolve(content.text("path")));
        return base.isEmpty() ? path : file(runtime(ROOT.at("path", base))).resolve(path);
    }

    private Path stored(ModelNode hash) {
        String name = HexFormat.of().formatHex(hash.asBytes());
        return Path.of(environment().text("content-dir"), name.substring(0, 2), name.substring(2), "content");
    }
}
