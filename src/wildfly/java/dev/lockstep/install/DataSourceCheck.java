package dev.lockstep.install;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Only work on Lockstep's data source commits together with a message. */
@NullMarked
final class DataSourceCheck {
    private static final Pattern POSTGRESQL = Pattern.compile("jdbc:postgresql://([^/?]*)/([^?]*).*");
    private static final int DEFAULT_POOL_SIZE = 20;
    private static final int MAX_POOL_SIZE = 1000;

    private final Survey survey;
    private final List<String> joining;

    /** @param joining the JNDI names that become second names of Lockstep's data source */
    DataSourceCheck(Survey survey, List<String> joining) {
        this.survey = survey;
        this.joining = joining.stream().map(survey::target).distinct().toList();
    }

    List<Finding> beforeSwitch() {
        List<Finding> findings = new ArrayList<>();
        joining.stream().filter(name -> !isLocksteps(name)).forEach(name -> findings.add(ofJoining(name)));
        for (Application application : survey.jmsApplications()) {
            usedBy(application).forEach(name -> findings.add(ofUse(application, name)));
        }
        return findings;
    }

    /**
     * Warns of a pool in which requests can hold all connections, while each waits for another.
     *
     * @param reserved the connections that Lockstep and the message-driven beans need
     */
    Optional<Finding> ofSharedPool(int reserved) {
        int replaced = joining.stream().filter(name -> !isLocksteps(name)).flatMap(name -> survey.dataSource(name).stream())
            .mapToInt(source -> source.number("max-pool-size", DEFAULT_POOL_SIZE)).sum();
        boolean isShared = !joining.isEmpty() || survey.jmsApplications().stream().anyMatch(one -> usedBy(one).contains(Jndi.DATA_SOURCE));
        int safe = Math.max(replaced, survey.requestThreads() + reserved);
        int pool = survey.settings().poolMax();
        if (!isShared || pool >= safe) {
            return Optional.empty();
        }
        return Optional.of(Finding.warning("Lockstep's pool has " + pool + " connections"
            + (replaced > pool ? " in the place of " + replaced : "") + ", and the server runs up to " + survey.requestThreads()
            + " requests at once. A send in REQUIRES_NEW, or outside a transaction, takes a second connection while your code holds one."
            + " Under load, such sends can exhaust the pool and fail.", safe > MAX_POOL_SIZE
            ? "Keep task-max-threads of the subsystem io " + reserved + " below LOCKSTEP_POOL_MAX, which is at most " + MAX_POOL_SIZE + "."
            : "Start the server with LOCKSTEP_POOL_MAX=" + safe + " or more, and see that PostgreSQL's max_connections allows it."
                + (safe > replaced ? " A lower task-max-threads in the subsystem io needs fewer." : "")));
    }

    /** @param restored the JNDI names that stop being second names of Lockstep's data source */
    List<Finding> beforeGoingBack(Set<String> restored) {
        return survey.jmsApplications().stream()
            .filter(application -> namedBy(application).anyMatch(name -> isLocksteps(survey.target(name)) && !restored.contains(name)))
            .map(application -> Finding.warning(application.name() + " uses " + Jndi.DATA_SOURCE + ", which has no XA. With Artemis, a"
                + " crash can commit its rows without the message, or the reverse.", "Give it an XA data source again.")).toList();
    }

    private Set<String> usedBy(Application application) {
        return namedBy(application).map(survey::target).map(name -> isLocksteps(name) ? Jndi.DATA_SOURCE : name)
            .collect(Collectors.toCollection(TreeSet::new));
    }

    private Stream<String> namedBy(Application application) {
        Stream<String> mentioned = application.content().names().stream()
            .filter(name -> survey.dataSource(name).isPresent() || isLocksteps(survey.target(name)));
        return Stream.concat(application.content().dataSources().stream(), mentioned)
            .map(name -> name.equals(Jndi.DEFAULT_DATA_SOURCE) ? Jndi.full(survey.defaults().value("datasource").asString(name)) : name);
    }

    private static boolean isLocksteps(String name) {
        return name.equals(Jndi.DATA_SOURCE) || name.equals("java:global/jdbc/lockstep");
    }

    private Finding ofUse(Application user, String name) {
        String application = user.name();
        if (isLocksteps(name) || joining.contains(name)) {
            return Finding.note(application + " uses " + name + ": its rows and its messages will be one commit.");
        }
        Optional<Model> source = survey.dataSource(name);
        if (source.filter(found -> found.text("jta").equals("false")).isPresent()) {
            return Finding.note(application + " uses " + name + ", which takes no part in transactions. That stays so.");
        }
        if (survey.settings().acceptedDataSources().stream().map(survey::target).anyMatch(name::equals)) {
            return Finding.note(application + " uses " + name + ", which LOCKSTEP_ACCEPTED_DATA_SOURCES accepts.");
        }
        String failing = "each transaction that has both its rows and a message fails";
        // the running Lockstep knows it by these names, too
        String names = Stream.concat(Stream.of(name), user.content().dataSources().stream().filter(own -> survey.target(own).equals(name)))
            .distinct().collect(Collectors.joining(","));
        String apart = "\n-> If it shares no transaction with messages, add " + names + " to the server's LOCKSTEP_ACCEPTED_DATA_SOURCES.";
        if (source.isEmpty()) {
            return Finding.stop(application + " uses the data source " + name + ", which is not in the server's configuration. With or"
                + " without XA, " + failing + ".", "Let the application name " + Jndi.DATA_SOURCE + " instead, after you have"
                + " installed Lockstep with --jms." + apart);
        }
        String use = source.get().address().contains("xa-data-source")
            ? " uses the XA data source " + name + ". Lockstep has no XA, so " + failing
            : " uses the data source " + name + ", so " + failing;
        String theirs = database(url(source.get()));
        String first = theirs.equals(database(survey.settings().databaseUrl())) ? "Add"
            : "It leads to " + theirs + ". Bring its tables and Lockstep into one PostgreSQL database, and add";
        return Finding.stop(application + use + ".", first + " --data-source=" + name + " to make that a second name of Lockstep's data"
            + " source." + apart);
    }

    private Finding ofJoining(String name) {
        Model source = survey.dataSource(name).orElseThrow(() -> new Refusal("--data-source: the server's configuration has no data source "
            + name + ". It has " + survey.dataSources().stream().map(other -> other.text("jndi-name")).toList()));
        String theirs = database(url(source));
        String ours = database(survey.settings().databaseUrl());
        if (!theirs.equals(ours)) {
            return Finding.stop(name + " leads to " + theirs + ", and Lockstep's data source to " + ours
                + ". The applications would not find their tables.", "Start the server with LOCKSTEP_PG_URL set to the applications'"
                + " PostgreSQL database. If these are two names of one database, add --force.");
        }
        List<String> users = survey.applications().stream().filter(application -> usedBy(application).contains(name))
            .map(Application::name).toList();
        return Finding.warning(name + " becomes a second name of " + Jndi.DATA_SOURCE + " for all applications " + users + ". They get its"
            + " pool, its user, its search path, and its limit of 29 seconds for a statement.",
            "See that LOCKSTEP_PG_USER may use their tables, and that LOCKSTEP_POOL_MAX is enough for them too.");
    }

    private static String url(Model source) {
        Model properties = source.at("xa-datasource-properties");
        if (!properties.exists()) {
            return source.text("connection-url");
        }
        String url = property(source, "url", "");
        return !url.isEmpty() ? url : "jdbc:postgresql://" + property(source, "serverName", "localhost") + ":"
            + property(source, "portNumber", "5432") + "/" + property(source, "databaseName", "");
    }

    private static String property(Model source, String name, String otherwise) {
        return source.children("xa-datasource-properties").stream().filter(property -> property.name().equalsIgnoreCase(name))
            .map(property -> property.text("value")).findFirst().orElse(otherwise);
    }

    /** In one spelling, and without what may be a password. */
    static String database(String url) {
        Matcher parts = POSTGRESQL.matcher(url);
        if (!parts.matches()) {
            return url.replaceFirst("(?s)^(jdbc:\\w*).*", "a database of $1");
        }
        return Stream.of(parts.group(1).toLowerCase(Locale.ROOT).split(",")).map(host -> host.replaceFirst("^127\\.0\\.0\\.1", "localhost"))
            .map(host -> host.matches(".*:\\d+") ? host : host + ":5432").sorted().collect(Collectors.joining(",")) + "/" + parts.group(2);
    }
}
