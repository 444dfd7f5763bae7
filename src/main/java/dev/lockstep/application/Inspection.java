package dev.lockstep.application;

import dev.lockstep.application.WildFlyModules.Part;
import dev.lockstep.worker.spi.ApplicationFaults.Fault;
import dev.lockstep.worker.spi.ApplicationFaults.Kind;
import dev.lockstep.worker.spi.HandlerClasses;
import dev.lockstep.worker.spi.HandlerDeployment;
import dev.lockstep.worker.spi.QueueHandler;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What one application on a WildFly uses of Lockstep, and why that does not work. */
@NullMarked
final class Inspection {
    private static final String DEPENDENCY = "<module name=\"deployment.lockstep.war\" services=\"import\"/>";
    private static final Pattern LIBRARY = Pattern.compile("dev\\.lockstep\\.(step|worker\\.spi|client|testkit)\\.[^.]+");
    private static final String HANDLER = "L" + QueueHandler.class.getName().replace('.', '/') + ";";
    private static final String STARTER = HandlerDeployment.class.getName().replace('.', '/');
    private static final String STEPS = "dev/lockstep/step/";

    private final Set<Fault> faults = new LinkedHashSet<>();
    private final Map<Class<?>, Part> handlers = new LinkedHashMap<>();
    private boolean hasStarter;

    /** Reads one part of the application, and reports its progress. */
    void add(Part part, Runnable reading) throws ReflectiveOperationException, IOException {
        Class<?> api = load(QueueHandler.class.getName(), part);
        WildFlyModules.readClasses(part, (name, bytes) -> {
            reading.run();
            boolean isHandler = bytes.contains(HANDLER);
            if (LIBRARY.matcher(name).matches()) {
                return;
            }
            if (api == QueueHandler.class) {
                if (isHandler || bytes.contains(STARTER)) {
                    add(name, part);
                }
            } else if (api == null && (isHandler || bytes.contains(STEPS))) {
                fault(part.name(), part.name() + " uses Lockstep but does not see its classes, so no handler or step of it works. Add "
                    + DEPENDENCY + " to its dependencies. If it has a jboss-deployment-structure.xml, add it there: WildFly then ignores "
                    + "that part of jboss-all.xml"
                    + (part.name().contains(".ear") ? ". In an EAR the dependency also needs export=\"true\"" : ""));
            } else if (api != null && isHandler && !isAnotherLockstep(api)) {
                fault(part.name(), part.name() + " has its own copy of lockstep-api, so its handlers do not run. Give that library the "
                    + "scope provided, and add " + DEPENDENCY + " to the dependencies of the deployment");
            }
        });
    }

    private void add(String name, Part part) {
        Class<?> type = load(name, part);
        if (type == null) {
            fault(name, part.name() + ": the class " + name + " cannot be loaded, because a class that it needs is missing");
        } else {
            hasStarter |= HandlerDeployment.class.isAssignableFrom(type);
            handlers.put(type, part);
        }
    }

    private static boolean isAnotherLockstep(Class<?> api) {
        return api.getClassLoader().getResource(Inspection.class.getName().replace('.', '/') + ".class") != null;
    }

    private static @Nullable Class<?> load(String name, Part part) {
        try {
            return Class.forName(name, false, part.loader());
        } catch (ClassNotFoundException | LinkageError e) {
            return null;
        }
    }

    /** A sentence for each thing that does not work, with its remedy. */
    List<Fault> faults() {
        handlers.forEach((handler, part) -> {
            if (HandlerClasses.isLeftOut(handler)) {
                fault(handler.getName(), part.name() + ": " + reason(handler));
            }
        });
        return List.copyOf(faults);
    }

    private void fault(String name, String message) {
        faults.add(new Fault(Kind.CANNOT_START, name, null, message));
    }

    private String reason(Class<?> handler) {
        return HandlerClasses.fault(handler).orElseGet(() -> hasStarter ? HandlerClasses.notFound(handler)
            : HandlerClasses.notRunning(handler, "nothing registers it. Let its WAR depend on " + DEPENDENCY
                + ", or add an @ApplicationScoped class that extends HandlerDeployment"));
    }
}
