package dev.lockstep.platform.configuration;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Tells of settings that only the launcher can honour, in a server that runs without it. */
@NullMarked
final class LauncherSettings {
    private static final Logger LOG = System.getLogger(LauncherSettings.class.getName());

    private LauncherSettings() {}

    /**
     * @param https whether the launcher has turned TLS on
     * @throws IllegalStateException if the server would speak plain HTTP although TLS is configured
     */
    static void check(GivenSettings settings, boolean https) {
        if (settings.isGiven(Setting.TLS_KEY_STORE) && !https) {
            throw new IllegalStateException("LOCKSTEP_TLS_KEY_STORE needs the launcher; give a server of your own an HTTPS listener");
        }
        List<String> given = Stream.of(Setting.EMBEDDED, Setting.EMBEDDED_PORT, Setting.DATA_DIR, Setting.LOG_FORMAT, Setting.STOP_DELAY_S,
            Setting.WORK_DIR, Setting.JVM_TUNING).filter(settings::isGiven).map(Setting::environmentVariable).toList();
        if (!given.isEmpty() && System.getProperty("launcher.folder") == null) {
            LOG.log(Level.WARNING, "Without the launcher these have no effect: {0}", String.join(", ", given));
        }
    }
}
