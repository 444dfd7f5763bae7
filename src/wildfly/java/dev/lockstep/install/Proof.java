package dev.lockstep.install;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/**
 * What works on a server, and what does not.
 *
 * @param deployments the status of each that is enabled
 * @param bootErrors why operations of the last start failed, by their addresses
 * @param faults what Lockstep reports of applications: each a kind, a space and a sentence
 */
@NullMarked
record Proof(Map<String, String> deployments, Map<String, String> bootErrors, List<String> faults) {
    private static final String LOG = "See the server's log.";
    private static final int LONGEST_REASON = 600;

    static Proof of(List<Model> deployments, List<Model> bootErrors, List<String> faults) {
        Map<String, String> states = new TreeMap<>();
        deployments.forEach(deployment -> states.put(deployment.name(), deployment.text("status")));
        Map<String, String> errors = new TreeMap<>();
        for (Model error : bootErrors) {
            String reason = error.text("failure-description").replaceAll("\\s+", " ");
            errors.put(new Model(Model.steps(error.at("failed-operation").value("address")), error.node()).path(),
                reason.length() > LONGEST_REASON ? reason.substring(0, LONGEST_REASON) + " ..." : reason);
        }
        return new Proof(states, errors, faults);
    }

    /** @param excused whether what had failed before is none of the installer's business */
    List<Finding> since(Proof before, boolean excused) {
        List<Finding> findings = new ArrayList<>();
        bootErrors.forEach((address, reason) -> {
            String deployment = address.replaceFirst("^/deployment=\"?(.*?)\"?$", "$1");
            // one that failed at the start may have been replaced since
            if (!"OK".equals(deployments.get(deployment))) {
                findings.add(failure(address + " failed at the start: " + reason, excused && !Archive.DEPLOYMENTS.contains(deployment)
                    && (before.bootErrors.containsKey(address) || before.hasFailed(deployment))));
            }
        });
        deployments.keySet().stream().filter(this::hasFailed).forEach(name -> findings.add(failure(name + " does not run: its status is "
            + deployments.get(name) + ".", excused && !Archive.DEPLOYMENTS.contains(name) && before.hasFailed(name))));
        before.deployments.keySet().stream().filter(name -> !deployments.containsKey(name))
            .forEach(name -> findings.add(failure(name + " is no longer deployed.", excused && before.hasFailed(name))));
        faults.forEach(fault -> findings.add(Finding.broken(fault.replaceFirst("^\\S+ ", ""), "")));
        return findings;
    }

    private boolean hasFailed(String deployment) {
        return !deployments.getOrDefault(deployment, "OK").equals("OK");
    }

    private static Finding failure(String text, boolean isOld) {
        return isOld ? Finding.warning(text + " That was so before.", LOG) : Finding.broken(text, LOG);
    }
}
