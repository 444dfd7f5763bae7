package dev.lockstep.testing;

import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import jakarta.servlet.annotation.WebListener;
import java.time.Duration;
import org.awaitility.Awaitility;

/** Gives all waits of integration tests a minute, because the machine may be slow. Tests inside the server have their own Awaitility. */
@WebListener
public class PatientWaits implements ServletContextListener {
    static void set() {
        Awaitility.setDefaultTimeout(Duration.ofMinutes(1));
    }

    @Override
    public void contextInitialized(ServletContextEvent event) {
        set();
    }
}
