package dev.lockstep.install;

import dev.lockstep.install.Arguments.Goal;
import dev.lockstep.jms.wildfly.WildFlyVersion;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jboss.dmr.ModelNode;
import org.jspecify.annotations.NullMarked;

/** Checks a server, changes it, and looks whether it works. */
@NullMarked
public final class Installer {
    private static final Model ROOT = Model.root(new ModelNode());
    private static final Model SUBSYSTEM = ROOT.at("subsystem", Survey.ADAPTER);
    private static final int START_SECONDS = 300;
    /** A bean may need a second attempt at the end of a start. */
    private static final int BEANS_SECONDS = 5;

    private final Archive archive;
    private final Path wildFly;
    private final Arguments arguments;
    private final Server server;
    private final Surveyor surveyor;

    private Installer(Archive archive, Path wildFly, Arguments arguments, Server server) {
        this.archive = archive;
        this.wildFly = wildFly;
        this.arguments = arguments;
        this.server = server;
        surveyor = new Surveyor(server);
    }

    /** Takes the folder of the archive, that of WildFly, and the user's options. */
    public static void main(String[] all) {
        System.exit(run(new Archive(Path.of(all[0])), Path.of(all[1]), List.of(all).subList(2, all.length)));
    }

    private static int run(Archive archive, Path wildFly, List<String> options) {
        Arguments arguments;
        try {
            arguments = Arguments.parse(options);
            setProperties(arguments);
        } catch (IllegalArgumentException | IOException e) {
            System.err.println("install-into-wildfly: " + (e instanceof IOException ? e : e.getMessage()) + ". See --help.");
            return 2;
        }
        try {
            if (WildFlyVersion.current().isTooOld()) {
                report(List.of(Check.of(WildFlyVersion.current(), "")));
                throw new Refusal("Nothing was changed.");
            }
            try (Server server = new Server(arguments.connection())) {
                System.out.println(new Installer(archive, wildFly, arguments, server).install());
            }
            return 0;
        } catch (Refusal refusal) {
            System.err.println(refusal.getMessage());
            return 1;
        }
    }

    private static void setProperties(Arguments arguments) throws IOException {
        if (arguments.connection().containsKey("--properties")) {
            try (Reader file = Files.newBufferedReader(Path.of(arguments.connection().get("--properties")))) {
                System.getProperties().load(file);
            }
        }
        arguments.properties().forEach(System::setProperty);
    }

    /** Prints the findings, and returns whether one of them fails. */
    private static boolean report(List<Finding> findings) {
        findings.forEach(System.out::println);
        return findings.stream().anyMatch(Finding::fails);
    }

    /** Returns the last word of a success. */
    private String install() {
        Model environment = surveyor.environment();
        requireUsable(environment);
        Check.requireJava(surveyor.runtime(ROOT.at("core-service", "platform-mbean", "type", "runtime")).text("spec-version"));
        report(List.of(Check.of(WildFlyVersion.current(), surveyor.runtime(ROOT).text("product-name"))));
        WayBack wayBack = WayBack.beside(Path.of(environment.text("config-file")));
        Goal goal = arguments.goal();
        Survey survey = surveyor.survey(archive, goal == Goal.SWITCH || goal == Goal.BACK);
        if (goal == Goal.BACK && !survey.isSwitched()) {
            return "Lockstep is not the default provider of this server. Nothing was changed.";
        }
        if (goal != Goal.BACK) {
            surveyor.searchPathFault(archive).ifPresent(fault -> {
                throw new Refusal(Finding.stop(fault, "") + "\nNothing was changed. --force does not override this.");
            });
        }
        List<Finding> findings = new ArrayList<>(surveyor.gaps());
        findings.addAll(Check.of(survey, arguments, wayBack));
        if (report(findings) && (arguments.checkOnly() || !arguments.force())) {
            throw new Refusal("Nothing was changed. Mend what is marked STOP, or add --force to go on all the same.");
        }
        if (arguments.checkOnly()) {
            return "Nothing was changed. The check has found no reason to stop.";
        }
        Proof before = proof();
        String saved = server.execute(ROOT.operation("take-snapshot")).asString();
        System.out.println("The configuration is saved in " + saved);
        try {
            change(survey, wayBack);
            prove(before, survey);
        } catch (Refusal refusal) {
            throw new Refusal(refusal.getMessage() + "\nThe server has been changed, and its former configuration is in " + saved
                + (goal == Goal.SWITCH ? "\nIf Lockstep has become the default provider, --jms=artemis goes back." : ""));
        }
        String outcome = goal == Goal.BACK ? "Artemis is the default provider again. Lockstep stays installed, with its messages."
            : "Lockstep is installed in " + wildFly + (goal == Goal.SWITCH ? ", and is the default provider" : "");
        return outcome + surveyor.console().map(address -> "\nThe console is at " + address).orElse("");
    }

    private void requireUsable(Model environment) {
        if (!environment.exists()) {
            throw new Refusal("Lockstep installs only into a standalone server, not into a managed domain.");
        }
        Path home = Path.of(environment.text("home-dir"));
        try {
            if (!Files.exists(home) || !Files.isSameFile(home, wildFly)) {
                throw new Refusal("The server that answers runs in " + home + ", not in " + wildFly + ". Name that folder, or another"
                    + " server with --controller=host:port.");
            }
        } catch (IOException e) {
            throw new Refusal("Cannot read " + home, e);
        }
        awaitStart();
        if (!surveyor.runtime(ROOT).text("running-mode").equals("NORMAL")) {
            throw new Refusal("The server is in admin-only mode, so its applications cannot be checked. Run: reload --start-mode=normal");
        }
    }

    private void change(Survey survey, WayBack wayBack) {
        if (arguments.goal() == Goal.BACK) {
            changeWhileStopped(wayBack.changes(survey));
            wayBack.forget();
            return;
        }
        archive.copyModules(wildFly);
        if (arguments.goal() != Goal.PLAIN) {
            // first, so that a WildFly that the extension refuses keeps its configuration
            server.run(archive.script("jms.cli"));
            allowClasses(survey.adapter().at("config-properties", "allowedClasses"));
        }
        server.run(archive.script("lockstep.cli"));
        if (surveyor.runtime(ROOT.at("subsystem", "undertow")).text("default-server").equals("lockstep")) {
            server.run(archive.scriptForWebApplications());
        }
        // The switch comes last: applications can start with the new default only once it runs. It has a reload of its own.
        if (arguments.goal() != Goal.SWITCH || surveyor.deployments().stream().filter(archive::runsAs).count() < 2) {
            reload("normal");
            deploy(Archive.WAR);
            // also an adapter that was installed earlier, because it must have Lockstep's version
            if (surveyor.hasExtension()) {
                deploy(Archive.RAR);
            }
        }
        if (arguments.goal() == Goal.SWITCH) {
            Switch change = new Switch(survey, arguments.dataSources());
            wayBack.keep(survey, change.undoing());
            changeWhileStopped(change.changes());
        }
    }

    private void allowClasses(Model property) {
        if (!arguments.allowedClasses().isEmpty()) {
            ModelNode add = property.operation("add");
            add.get("value").set(arguments.allowedClasses());
            server.executeTogether(property.exists() ? List.of(property.operation("remove"), add) : List.of(add));
        }
    }

    private void deploy(String name) {
        System.out.println("Deploying " + name);
        server.run("deploy --force \"" + archive.file(name) + "\"");
    }

    /** A name cannot change hands while its service runs. */
    private void changeWhileStopped(List<ModelNode> changes) {
        reload("admin-only");
        try {
            server.executeTogether(changes);
        } finally {
            reload("normal");
        }
    }

    private void reload(String mode) {
        System.out.println(mode.equals("normal") ? "Reloading the server" : "Stopping the applications");
        server.run("reload --start-mode=" + mode);
        awaitStart();
    }

    private void awaitStart() {
        if (!await(START_SECONDS, () -> !surveyor.runtime(ROOT).text("server-state").matches("starting|"))) {
            throw new Refusal("The server has not started within " + START_SECONDS + " seconds. See its log.");
        }
    }

    private void prove(Proof before, Survey survey) {
        await(BEANS_SECONDS, () -> surveyor.runtime(ROOT).text("suspend-state").equals("RUNNING")
            && faults().stream().noneMatch(fault -> fault.startsWith("cannot_start")));
        Proof now = proof();
        List<Finding> findings = new ArrayList<>(now.since(before, !survey.isSwitched()));
        Model subsystem = surveyor.runtime(SUBSYSTEM);
        if (surveyor.hasExtension() && !subsystem.node().has("faults")) {
            findings.add(Finding.warning("The server still has the extension of the earlier release loaded, so the beans are not checked.",
                "Restart the server, and look at the console."));
        } else if (surveyor.hasExtension() && !subsystem.at("faults").exists()) {
            findings.add(Finding.broken("Lockstep does not tell whether the beans run.", "See the server's log."));
        }
        if (arguments.goal() == Goal.SWITCH) {
            findings.addAll(BrokerCheck.waiting(surveyor.waiting()));
        }
        if (report(findings)) {
            throw new Refusal("The server is BROKEN.");
        }
        if (now.deployments().values().stream().allMatch("OK"::equals)) {
            report(List.of(Finding.note("All " + now.deployments().size() + " deployments run.")));
        }
    }

    private Proof proof() {
        return Proof.of(surveyor.deployments(), surveyor.bootErrors(), faults());
    }

    private List<String> faults() {
        return surveyor.runtime(SUBSYSTEM).texts("faults");
    }

    private static boolean await(int seconds, BooleanSupplier condition) {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() > end) {
                return false;
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(250));
        }
        return true;
    }
}
