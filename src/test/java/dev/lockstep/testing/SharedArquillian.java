package dev.lockstep.testing;

import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.StoreScope;

/**
 * Keeps Arquillian and its server running until the last test class of this JVM. With several forks, Maven runs each class as a launch of
 * its own, and Arquillian would stop the server after each.
 */
public final class SharedArquillian implements AfterAllCallback {
    /** Where Arquillian keeps its state. */
    private static final Namespace ARQUILLIAN = Namespace.create("arquillianNamespace");
    private static final String STATE = "testRunnerManager";

    static {
        PatientWaits.set();
        // or each answer of a proxy or a mock in the tests waits 40 ms
        System.setProperty("sun.net.httpserver.nodelay", "true");
        // or a request can meet the server as it closes a connection that was idle for a minute
        System.setProperty("jdk.httpclient.keepalive.timeout", "30");
    }

    @Override
    public void afterAll(ExtensionContext context) {
        Object ofThisLaunch = context.getRoot().getStore(ARQUILLIAN).remove(STATE);
        if (ofThisLaunch != null) {
            context.getStore(StoreScope.LAUNCHER_SESSION, ARQUILLIAN).put(STATE, ofThisLaunch);
        }
    }
}
