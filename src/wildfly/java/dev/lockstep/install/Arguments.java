package dev.lockstep.install;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * The options of the command line.
 *
 * @param dataSources the JNDI names that are to become second names of Lockstep's data source
 * @param allowedClasses empty to leave them as they are
 * @param connection the options of jboss-cli.sh, by their long names
 * @param properties what -D sets
 */
@NullMarked
record Arguments(Goal goal, boolean checkOnly, boolean force, List<String> dataSources, String allowedClasses,
        Map<String, String> connection, Map<String, String> properties) {
    private static final Map<String, Goal> GOALS = Map.of("--jms", Goal.BESIDE, "--jms=default", Goal.SWITCH, "--jms=artemis", Goal.BACK);
    private static final Map<String, String> SHORT = Map.of("-u", "--user", "-p", "--password", "controller", "--controller");
    private static final Set<String> CONNECTION = Set.of("--controller", "--user", "--password", "--timeout", "--command-timeout",
        "--bind", "--properties");
    /** Options of jboss-cli.sh that make no difference here. */
    private static final Set<String> IGNORED = Set.of("-c", "--connect", "--echo-command", "--output-json",
        "--no-color-output", "--no-output-paging", "--no-character-highlight", "--no-operation-validation");

    enum Goal {
        /** Lockstep, and the adapter only if the server has it already. */
        PLAIN,
        /** Also the adapter, for those who name it. */
        BESIDE,
        /** The adapter as the default provider. */
        SWITCH,
        /** Artemis as the default provider again. */
        BACK
    }

    /** Throws an {@link IllegalArgumentException} for a wrong one. */
    static Arguments parse(List<String> options) {
        List<Goal> goals = options.stream().filter(GOALS::containsKey).map(GOALS::get).distinct().toList();
        require(goals.size() < 2, "give only one of --jms, --jms=default and --jms=artemis");
        boolean checkOnly = options.contains("--check");
        Goal goal = !goals.isEmpty() ? goals.get(0) : checkOnly ? Goal.SWITCH : Goal.PLAIN;
        List<String> dataSources = new ArrayList<>();
        List<String> classes = new ArrayList<>();
        Map<String, String> connection = new HashMap<>();
        Map<String, String> properties = new HashMap<>();
        for (Iterator<String> rest = options.iterator(); rest.hasNext();) {
            String option = rest.next();
            String[] parts = option.split("=", 2);
            String name = SHORT.getOrDefault(parts[0], parts[0]);
            String value = parts.length > 1 ? parts[1] : "";
            if (name.startsWith("-D") && name.length() > 2) {
                properties.put(name.substring(2), parts.length > 1 ? value : "true");
            } else if (option.equals("--no-local-auth") || option.equals("--error-on-interact")) {
                connection.put(option, "true");
            } else if (CONNECTION.contains(name)) {
                connection.put(name, valueOf(name, value));
            } else if (name.equals("--data-source")) {
                require(goal == Goal.SWITCH, "--data-source needs --jms=default or --check");
                dataSources.add(valueOf(name, value));
            } else if (name.equals("--allowed-classes")) {
                require(goal == Goal.SWITCH || goal == Goal.BESIDE, "--allowed-classes needs --jms, --jms=default or --check");
                classes.add(valueOf(name, value));
            } else {
                require(GOALS.containsKey(option) || IGNORED.contains(option) || option.equals("--check") || option.equals("--force"),
                    "unknown option " + (name.equals("--jms") ? option + "; there are --jms, --jms=default and --jms=artemis" : name));
            }
        }
        return new Arguments(goal, checkOnly, options.contains("--force"), dataSources, String.join(",", classes), connection, properties);
    }

    private static String valueOf(String name, String value) {
        require(!value.isEmpty(), name + " needs a value after =");
        require(!name.endsWith("timeout") || value.matches("\\d{1,9}"), name + " needs a number");
        return value;
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }
}
