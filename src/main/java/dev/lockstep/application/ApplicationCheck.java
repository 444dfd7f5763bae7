package dev.lockstep.application;

import dev.lockstep.application.WildFlyModules.Deployed;
import dev.lockstep.application.WildFlyModules.Part;
import dev.lockstep.platform.cell.Cell;
import dev.lockstep.platform.database.SearchPath;
import dev.lockstep.platform.deployment.PayaraApplication;
import dev.lockstep.platform.job.PeriodicJob;
import dev.lockstep.worker.spi.ApplicationFaults;
import dev.lockstep.worker.spi.ApplicationFaults.Fault;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.lang.reflect.InvocationTargetException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import org.jspecify.annotations.NullMarked;

/**
 * Inspects each application of a WildFly once after its deployment, and reports what keeps it from working with Lockstep. On every
 * server, it has the search path checked.
 */
@NullMarked
@ApplicationScoped
public class ApplicationCheck implements PeriodicJob {
    private static final System.Logger LOG = System.getLogger(ApplicationCheck.class.getName());

    @Inject
    private SearchPath searchPath;
    private final boolean isWildFly = WildFlyModules.isWildFly();
    private final OutdatedServer outdatedServer = new OutdatedServer();
    private final Set<ClassLoader> seen = Collections.newSetFromMap(new WeakHashMap<>());
    private final Set<ClassLoader> inspected = Collections.newSetFromMap(new WeakHashMap<>());

    @Override
    public String name() {
        return "application-check";
    }

    @Override
    public Duration pause() {
        return Duration.ofSeconds(2);
    }

    @Override
    public void run(Run run) {
        if (!Cell.current().isFirst()) {
            return;
        }
        try {
            ClassLoader own = ApplicationCheck.class.getClassLoader();
            if (!isWildFly) {
                searchPath.check(PayaraApplication.namesBeside(own));
                return;
            }
            // read first, so that an application that is deployed right now does not count as gone
            Set<Object> owners = ApplicationFaults.owners();
            Deployed deployed = WildFlyModules.deployed();
            owners.stream().filter(deployed::isGone).forEach(ApplicationFaults::withdraw);
            searchPath.check(deployed.namesBeside(own));
            for (List<Part> parts : deployed.applications()) {
                List<ClassLoader> loaders = parts.stream().map(Part::loader).toList();
                // in the second run that sees it: the beans of an EJB module learn of their start after the deployment is complete
                if (!loaders.contains(own) && !seen.addAll(loaders) && inspected.addAll(loaders)) {
                    parts.forEach(part -> outdatedServer.add(part.name()));
                    inspect(parts, run);
                }
            }
            outdatedServer.check();
        } catch (InvocationTargetException | IOException e) {
            LOG.log(Level.DEBUG, "an application was undeployed while it was read", e);
        } catch (ReflectiveOperationException e) {
            run.failed("this version of the server does not let Lockstep inspect applications", e);
        }
    }

    private static void inspect(List<Part> parts, Run run) throws ReflectiveOperationException, IOException {
        Inspection inspection = new Inspection();
        for (Part part : parts) {
            inspection.add(part, run::continues);
        }
        List<Fault> faults = inspection.faults();
        // an undeployment in the meantime has removed handlers, too
        if (!faults.isEmpty() && WildFlyModules.deployed().applications().stream().anyMatch(one -> one.containsAll(parts))) {
            for (Fault fault : faults) {
                LOG.log(Level.ERROR, fault.message());
                ApplicationFaults.report(parts.getFirst().loader(), fault);
            }
        }
    }
}
