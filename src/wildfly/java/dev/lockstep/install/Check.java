package dev.lockstep.install;

import dev.lockstep.jms.wildfly.WildFlyVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** All that is to be said before a change. */
@NullMarked
final class Check {
    private static final int OLDEST_JAVA = 25;

    private Check() {
    }

    /** @param product the name that the server gives itself, or empty if it has not been asked */
    static Finding of(WildFlyVersion version, String product) {
        if (version.isTooOld()) {
            return Finding.stop("This is " + version + ", and Lockstep needs " + WildFlyVersion.SUPPORTED + ".", "Upgrade WildFly first.");
        }
        boolean isPreview = product.endsWith("Preview");
        return version.isSupported() && !isPreview ? Finding.note(version + " is supported.")
            : Finding.warning("This is " + (isPreview ? product + " " + version.major() : version)
                + ", and Lockstep is tested with standard " + WildFlyVersion.SUPPORTED + ".", "Try it on a copy of the server first.");
    }

    /** The server may run on another Java than the installer, and would then fail to load Lockstep's extension at its next start. */
    static void requireJava(String versionOfServer) {
        if (Runtime.Version.parse(versionOfServer).feature() < OLDEST_JAVA) {
            throw new Refusal("The server runs on Java " + versionOfServer + ", and Lockstep needs Java " + OLDEST_JAVA
                + " or newer. Restart the server with that Java. Nothing was changed.");
        }
    }

    static List<Finding> of(Survey survey, Arguments arguments, WayBack wayBack) {
        List<Finding> findings = new ArrayList<>();
        DataSourceCheck dataSources = new DataSourceCheck(survey, arguments.dataSources());
        if (arguments.goal() == Arguments.Goal.BACK) {
            findings.addAll(wayBack.check(survey));
            findings.addAll(dataSources.beforeGoingBack(wayBack.changes(survey).stream()
                .map(change -> survey.model().at(Model.steps(change.get("address"))).name()).collect(Collectors.toSet())));
            findings.addAll(ApplicationCheck.beforeGoingBack(survey));
            findings.addAll(BrokerCheck.beforeGoingBack(survey));
            return findings;
        }
        findings.add(Finding.note("Lockstep keeps its data in " + DataSourceCheck.database(survey.settings().databaseUrl()) + "."));
        if (arguments.goal() == Arguments.Goal.SWITCH) {
            findings.addAll(dataSources.beforeSwitch());
            Switch change = new Switch(survey, arguments.dataSources());
            findings.addAll(ApplicationCheck.beforeSwitch(survey, change, dataSources, arguments.allowedClasses()));
            findings.addAll(BrokerCheck.beforeSwitch(survey, change));
        }
        return findings;
    }
}
