package dev.lockstep.application;

import dev.lockstep.application.WildFlyModules.Part;
import dev.lockstep.platform.cell.Cell;
import dev.lockstep.platform.job.PeriodicJob;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.lang.reflect.InvocationTargetException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import org.jspecify.annotations.NullMarked;

/** Inspects each application of a WildFly once after its deployment, and logs what keeps it from working with Lockstep. */
@NullMarked
@ApplicationScoped
public class ApplicationCheck implements PeriodicJob {
    private static final System.Logger LOG = System.getLogger(ApplicationCheck.class.getName());

    private final boolean isWildFly = WildFlyModules.isWildFly();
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
        if (!isWildFly || !Cell.current().isFirst()) {
            return;
        }
        try {
            for (List<Part> parts : WildFlyModules.applications()) {
                List<ClassLoader> loaders = parts.stream().map(Part::loader).toList();
                // in the second run that sees it: the beans of an EJB module learn of their start after the deployment is complete
                if (!loaders.contains(ApplicationCheck.class.getClassLoader()) && !seen.addAll(loaders) && inspected.addAll(loaders)) {
                    inspect(parts, run);
                }
            }
        } catch (InvocationTargetException | IOException e) {
            LOG.log(Level.DEBUG, "an application was undeployed while it was read", e);
        } catch (ReflectiveOperationException e) {
            run.failed("this version of WildFly does not let Lockstep inspect applications", e);
        }
    }

    private static void inspect(List<Part> parts, Run run) throws ReflectiveOperationException, IOException {
        Inspection inspection = new Inspection();
        for (Part part : parts) {
            inspection.add(part, run::continues);
        }
        List<String> faults = inspection.faults();
        // an undeployment in the meantime has removed handlers, too
        if (!faults.isEmpty() && WildFlyModules.applications().stream().anyMatch(deployed -> deployed.containsAll(parts))) {
            faults.forEach(fault -> LOG.log(Level.ERROR, fault));
        }
    }
}
