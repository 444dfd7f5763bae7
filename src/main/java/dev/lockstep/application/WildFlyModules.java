package dev.lockstep.application;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Reads which applications a WildFly runs, and their class files. By reflection, because other servers do not have these classes. */
@NullMarked
final class WildFlyModules {
    private static final String SERVICES = "org.jboss.as.server.CurrentServiceContainer";
    private static final Pattern DEPLOYED = Pattern.compile("jboss\\.deployment\\.unit\\.\"(.+)\"\\.deploymentCompleteService");
    private static final Pattern MODULE = Pattern.compile("jboss\\.module\\.service\\.\"deployment\\.(.+)\"(\\.main)?");

    /** A WAR, an EAR, or a part of an EAR, by a name like {@code shop.ear.web.war}. */
    record Part(String name, ClassLoader loader) {
    }

    /**
     * What a WildFly runs.
     *
     * @param parts also of applications that are still being deployed
     * @param complete the names of the applications whose deployment is complete
     */
    record Deployed(List<Part> parts, List<String> complete) {
        /** The parts of each application whose deployment is complete. */
        List<List<Part>> applications() {
            return complete.stream().map(name -> parts.stream().filter(part -> (part.name() + ".").startsWith(name + ".")).toList())
                .toList();
        }

        /** The names of all other parts but adapters. An application that has failed during the boot is among them. */
        List<String> namesBeside(ClassLoader own) {
            return parts.stream().filter(part -> !part.loader().equals(own)).map(Part::name)
                .filter(name -> !name.endsWith(".rar")).toList();
        }

        /** Whether it is the class loader of an application that has been undeployed. */
        boolean isGone(Object loader) {
            return loader instanceof ClassLoader module && String.valueOf(module.getName()).startsWith("deployment.")
                && parts.stream().noneMatch(part -> part.loader().equals(module));
        }
    }

    private WildFlyModules() {
    }

    static boolean isWildFly() {
        try {
            Class.forName(SERVICES);
            return true;
        } catch (ClassNotFoundException e) {
            return false;
        }
    }

    static Deployed deployed() throws ReflectiveOperationException {
        Object services = Class.forName(SERVICES).getMethod("getServiceContainer").invoke(null);
        Class<?> names = Class.forName("org.jboss.msc.service.ServiceName");
        Class<?> registry = Class.forName("org.jboss.msc.service.ServiceRegistry");
        Class<?> controllers = Class.forName("org.jboss.msc.service.ServiceController");
        Method canonical = names.getMethod("getCanonicalName");
        List<String> deployed = new ArrayList<>();
        List<Part> parts = new ArrayList<>();
        for (Object name : (List<?>) registry.getMethod("getServiceNames").invoke(services)) {
            String text = (String) canonical.invoke(name);
            boolean isModule = text.startsWith("jboss.module.service.");
            if (!isModule && !text.endsWith(".deploymentCompleteService")) {
                continue;
            }
            Matcher match = (isModule ? MODULE : DEPLOYED).matcher(text);
            Object service = match.matches() ? registry.getMethod("getService", names).invoke(services, name) : null;
            if (service == null || !controllers.getMethod("getState").invoke(service).toString().equals("UP")) {
                continue;
            }
            if (isModule) {
                Object module = controllers.getMethod("getValue").invoke(service);
                parts.add(new Part(match.group(1), (ClassLoader) module.getClass().getMethod("getClassLoader").invoke(module)));
            } else {
                deployed.add(match.group(1));
            }
        }
        return new Deployed(parts, deployed);
    }

    /** Gives the name and the bytes, as text, of each class of the part and its libraries to a reader. Loads no class. */
    static void readClasses(Part part, BiConsumer<String, String> reader) throws ReflectiveOperationException, IOException {
        Class<?> loaders = part.loader().getClass();
        Class<?> resources = Class.forName("org.jboss.modules.Resource", false, loaders.getClassLoader());
        Method name = resources.getMethod("getName");
        Method open = resources.getMethod("openStream");
        Iterator<?> all = (Iterator<?>) loaders.getMethod("iterateResources", String.class, boolean.class).invoke(part.loader(), "", true);
        while (all.hasNext()) {
            Object resource = all.next();
            String path = (String) name.invoke(resource);
            if (path.endsWith(".class") && !path.contains("-")) {
                try (InputStream content = (InputStream) open.invoke(resource)) {
                    reader.accept(path.substring(0, path.lastIndexOf('.')).replace('/', '.'),
                        new String(content.readAllBytes(), StandardCharsets.ISO_8859_1));
                }
            }
        }
    }
}
