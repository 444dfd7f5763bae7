package dev.lockstep.testing;

import java.util.Set;
import org.jboss.arquillian.container.spi.client.container.DeploymentException;
import org.jboss.arquillian.container.spi.client.deployment.Deployment;
import org.jboss.arquillian.container.spi.client.deployment.DeploymentDescription;
import org.jboss.arquillian.container.spi.client.protocol.metadata.HTTPContext;
import org.jboss.arquillian.container.spi.client.protocol.metadata.ProtocolMetaData;
import org.jboss.arquillian.container.spi.client.protocol.metadata.Servlet;
import org.jboss.arquillian.container.spi.context.annotation.DeploymentScoped;
import org.jboss.arquillian.container.spi.event.DeployDeployment;
import org.jboss.arquillian.container.spi.event.UnDeployDeployment;
import org.jboss.arquillian.core.api.InstanceProducer;
import org.jboss.arquillian.core.api.annotation.Inject;
import org.jboss.arquillian.core.api.annotation.Observes;
import org.jboss.arquillian.core.spi.EventContext;
import org.jboss.arquillian.core.spi.LoadableExtension;
import org.jboss.arquillian.test.spi.event.suite.BeforeSuite;
import org.jboss.shrinkwrap.api.Archive;
import org.jboss.shrinkwrap.api.ArchivePath;

/**
 * Extends Arquillian: starts the database before the server, and keeps Lockstep deployed from one test class to the next. It is deployed
 * again only if the archive of a class has other classes, or if a test deploys it itself.
 */
public final class TestServer implements LoadableExtension {
    private static final int BEFORE_ARQUILLIAN = 100;
    private static final int AFTER_ARQUILLIAN = -100;

    @Inject
    @DeploymentScoped
    private InstanceProducer<Deployment> deployment;
    @Inject
    @DeploymentScoped
    private InstanceProducer<DeploymentDescription> description;
    @Inject
    @DeploymentScoped
    private InstanceProducer<ProtocolMetaData> addresses;

    private Deployed current;

    /** The archive that is deployed now. */
    private record Deployed(Archive<?> archive, Set<ArchivePath> content, boolean runsTests, ProtocolMetaData addresses) {

        boolean serves(DeploymentDescription wanted) {
            return wanted.managed() && content.equals(contentOf(wanted)) && (runsTests || !wanted.testable());
        }
    }

    @Override
    public void register(ExtensionBuilder builder) {
        // for arquillian.xml
        System.setProperty("test.server.options", ShortRun.LINE + " " + String.join(" ", SharedClasses.options()));
        builder.observer(TestServer.class);
    }

    void startDatabase(@Observes(precedence = BEFORE_ARQUILLIAN) BeforeSuite event) {
        SharedPostgres.ofTests();
        PayaraServer.startIfTested();
        if (isOnPayaraMicro()) {
            PayaraMicro.scriptsForLoopback();
        }
    }

    private static boolean isOnPayaraMicro() {
        return "arquillian-payara-micro.xml".equals(System.getProperty("arquillian.xml"));
    }

    /** The connector reads the servlets from the server's output, and may do that before their lines have arrived. */
    private static void addTestServlet(ProtocolMetaData ofPayaraMicro) {
        ofPayaraMicro.getContexts(HTTPContext.class).forEach(server -> server.add(new Servlet("ArquillianServletRunnerEE9", "/")));
    }

    void deploy(@Observes(precedence = AFTER_ARQUILLIAN) EventContext<DeployDeployment> context) throws DeploymentException {
        Deployment wanted = context.getEvent().getDeployment();
        DeploymentDescription details = wanted.getDescription();
        if (!isLockstep(details)) {
            context.proceed();
        } else if (current != null && current.serves(details)) {
            description.set(details);
            deployment.set(wanted);
            addresses.set(current.addresses);
            wanted.deployed();
        } else {
            if (current != null) {
                context.getEvent().getDeployableContainer().undeploy(current.archive);
                current = null;
            }
            context.proceed();
            if (isOnPayaraMicro() && details.testable() && wanted.isDeployed() && !wanted.hasDeploymentError()) {
                addTestServlet(addresses.get());
            }
            if (details.managed() && wanted.isDeployed() && !wanted.hasDeploymentError()) {
                Archive<?> archive = details.getTestableArchive() == null ? details.getArchive() : details.getTestableArchive();
                current = new Deployed(archive, contentOf(details), details.testable(), addresses.get());
            }
        }
    }

    void undeploy(@Observes(precedence = AFTER_ARQUILLIAN) EventContext<UnDeployDeployment> context) {
        Deployment leaving = context.getEvent().getDeployment();
        if (leaving.getDescription().managed() && isLockstep(leaving.getDescription())) {
            leaving.undeployed();
        } else {
            context.proceed();
        }
    }

    /** Only the classes: Arquillian adds libraries and settings for tests that run in the server, and other tests do not mind them. */
    private static Set<ArchivePath> contentOf(DeploymentDescription details) {
        return Set.copyOf(details.getArchive().getContent(path -> path.get().endsWith(".class")).keySet());
    }

    private static boolean isLockstep(DeploymentDescription details) {
        return details.isArchiveDeployment() && details.getArchive().getName().equals("lockstep.war");
    }
}
