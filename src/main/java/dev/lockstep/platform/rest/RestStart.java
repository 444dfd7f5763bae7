package dev.lockstep.platform.rest;

import dev.lockstep.platform.configuration.Setting;
import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.connection.BodyRules;
import dev.lockstep.platform.database.DatabaseProbe;
import dev.lockstep.platform.health.ServerPhase;
import dev.lockstep.platform.security.AccessControl;
import jakarta.inject.Inject;
import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import jakarta.servlet.annotation.WebListener;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.regex.Pattern;

/**
 * Runs after everything else has started and before the first request. Configures which bodies the HTTP server receives, and logs the
 * addresses of the server and its database.
 */
@WebListener
public class RestStart implements ServletContextListener {
    private static final Logger LOG = System.getLogger(RestStart.class.getName());
    private static final Pattern EVERYWHERE = Pattern.compile("0\\.0\\.0\\.0|::|\\[::]");

    @Inject
    private Settings settings;
    @Inject
    private ServerPhase phase;
    @Inject
    private AccessControl access;
    @Inject
    private DatabaseProbe database;

    @Override
    public void contextInitialized(ServletContextEvent event) {
        event.getServletContext().setAttribute(BodyRules.ATTRIBUTE, bodyRules());
        phase.serve();
        String address = settings.text(Setting.BIND_ADDRESS);
        String host = EVERYWHERE.matcher(address).matches() ? "localhost" : address.replaceFirst("^[^\\[]*:.*", "[$0]");
        // WildFly adds the offset to the ports of all its listeners
        long port = settings.number(Setting.PORT) + Integer.getInteger("jboss.socket.binding.port-offset", 0);
        String scheme = settings.isGiven(Setting.TLS_KEY_STORE) ? "https://" : "http://";
        LOG.log(Level.INFO, "Lockstep listens on " + scheme + host + ":" + port + event.getServletContext().getContextPath()
            + " (PostgreSQL " + database.address() + ")");
    }

    private BodyRules bodyRules() {
        long longestBody = RequestBodyReader.longestBody(settings);
        return new BodyRules() {
            @Override
            public long longestBody() {
                return longestBody;
            }

            @Override
            public boolean isInVain(String path, boolean hasToken) {
                return !hasToken && access.requiresToken(path);
            }
        };
    }
}
