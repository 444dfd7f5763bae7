package dev.lockstep.install;

import org.jspecify.annotations.NullMarked;

/** JNDI names, which WildFly takes in several spellings. */
@NullMarked
public final class Jndi {
    static final String FACTORY = "java:/jms/lockstep";
    static final String LOCAL_FACTORY = "java:/jms/lockstep-local";
    /** The names of the factories that a switch adds begin with this. */
    static final String ADDED_FACTORIES = FACTORY + "-for-";
    public static final String DATA_SOURCE = "java:/jdbc/lockstep";
    static final String DEFAULT_DATA_SOURCE = "java:comp/DefaultDataSource";

    private Jndi() {
    }

    /** The one spelling of a name. */
    public static String full(String name) {
        String path = name.strip().replaceFirst("^(java:)?/?", "");
        return (path.matches("(jboss|global|app|module|comp)/.*") ? "java:" : "java:/") + path;
    }

    /** Whether remote clients can look it up. */
    static boolean isExported(String name) {
        return full(name).startsWith("java:jboss/exported/");
    }
}
