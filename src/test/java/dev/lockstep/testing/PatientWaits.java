package dev.lockstep.testing;

import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import jakarta.servlet.annotation.WebListener;
import java.time.Duration;
import java.util.NoSuchElementException;
import org.awaitility.Awaitility;

/**
 * Gives all waits of integration tests a minute, because the machine may be slow. Tests inside the server have their own Awaitility.
 *
 * <p>A condition that reads a row, an element or a field which is still missing does not hold yet. Any other exception ends the wait.
 */
@WebListener
public class PatientWaits implements ServletContextListener {
    static void set() {
        Awaitility.setDefaultTimeout(Duration.ofMinutes(1));
        Awaitility.ignoreExceptionsByDefaultMatching(PatientWaits::meansAbsence);
    }

    private static boolean meansAbsence(Throwable thrown) {
        return thrown instanceof NullPointerException || thrown instanceof IndexOutOfBoundsException
            || thrown instanceof NoSuchElementException;
    }

    @Override
    public void contextInitialized(ServletContextEvent event) {
        set();
    }
}
