package dev.lockstep.install;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * A server before the installer changes it.
 *
 * @param model its configuration, with the values of expressions
 * @param written the same with the expressions
 * @param waiting how many messages Artemis' queues hold, by their names in Artemis' core
 */
@NullMarked
record Survey(Model model, Model written, Settings settings, List<Application> applications, Map<String, Long> waiting) {
    static final String ADAPTER = "lockstep-jms";
    private static final int THREADS_PER_PROCESSOR = 16;

    /** What Lockstep will find in the server's environment. */
    record Settings(String databaseUrl, int poolMax, int cells, Set<String> acceptedDataSources) {
    }

    Model messaging() {
        return model.at("subsystem", "messaging-activemq");
    }

    /** The brokers inside the server. */
    List<Model> brokers() {
        return messaging().children("server");
    }

    Model beans() {
        return model.at("subsystem", "ejb3");
    }

    Model defaults() {
        return model.at("subsystem", "ee", "service", "default-bindings");
    }

    Model adapter() {
        return model.at("subsystem", "resource-adapters", "resource-adapter", ADAPTER);
    }

    String defaultAdapter() {
        return adapterName(beans().value("default-resource-adapter-name").asString("activemq-ra"));
    }

    static String adapterName(String name) {
        return name.replaceFirst("\\.rar$", "");
    }

    boolean isSwitched() {
        return defaultAdapter().equals(ADAPTER);
    }

    List<Application> jmsApplications() {
        return applications.stream().filter(Application::usesJms).toList();
    }

    /** How many requests the applications can get at once. The installer runs on the server's machine. */
    int requestThreads() {
        int usual = THREADS_PER_PROCESSOR * Runtime.getRuntime().availableProcessors();
        return model.at("subsystem", "io").children("worker").stream().filter(worker -> !worker.name().equals("lockstep"))
            .mapToInt(worker -> worker.number("task-max-threads", usual)).sum();
    }

    List<Model> dataSources() {
        Model subsystem = model.at("subsystem", "datasources");
        return Stream.of("data-source", "xa-data-source").flatMap(type -> subsystem.children(type).stream())
            .filter(source -> !source.text("enabled").equals("false")).toList();
    }

    Optional<Model> dataSource(String jndiName) {
        String target = target(jndiName);
        return dataSources().stream().filter(source -> Jndi.full(source.text("jndi-name")).equals(target)).findFirst();
    }

    List<Model> bindings() {
        return model.at("subsystem", "naming").children("binding");
    }

    /** The name that this one stands for at last. */
    String target(String jndiName) {
        String name = Jndi.full(jndiName);
        Set<String> seen = new HashSet<>();
        while (seen.add(name)) {
            String alias = name;
            String next = alias.equals(Jndi.DEFAULT_DATA_SOURCE) ? defaults().text("datasource") : bindings().stream()
                .filter(binding -> Jndi.full(binding.name()).equals(alias)).map(binding -> binding.text("lookup")).findFirst().orElse("");
            name = next.isEmpty() ? alias : Jndi.full(next);
        }
        return name;
    }

    boolean isLockstepFactory(String jndiName) {
        String target = target(jndiName);
        return Set.of(Jndi.FACTORY, Jndi.LOCAL_FACTORY).contains(target) || target.startsWith(Jndi.ADDED_FACTORIES);
    }
}
