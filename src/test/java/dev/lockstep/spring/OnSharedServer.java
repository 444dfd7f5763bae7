package dev.lockstep.spring;

import dev.lockstep.testing.LockstepArchive;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/** Keeps Arquillian out of the classes with a {@link SpringTest}: the class path of their applications does not have it. */
@ArquillianTest
@RunAsClient
abstract class OnSharedServer {
    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }
}
