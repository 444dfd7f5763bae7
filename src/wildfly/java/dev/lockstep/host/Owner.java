package dev.lockstep.host;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Whose code, path or failure something is. */
@NullMarked
enum Owner {
    LOCKSTEP, APPLICATION, SERVER;

    /** Lockstep's WAR may have any name, and applications may import its classes. */
    private static final String CLASS_OF_THE_WAR = "dev.lockstep.platform.connection.UndertowExtension";

    static Owner of(@Nullable ClassLoader loader) {
        for (ClassLoader one = loader; one != null; one = one.getParent()) {
            if (String.valueOf(one.getName()).startsWith("deployment.")) {
                return definesLockstep(one) ? LOCKSTEP : APPLICATION;
            }
        }
        return SERVER;
    }

    private static boolean definesLockstep(ClassLoader loader) {
        try {
            return loader.equals(Class.forName(CLASS_OF_THE_WAR, false, loader).getClassLoader());
        } catch (ClassNotFoundException | LinkageError e) {
            return false;
        }
    }
}
