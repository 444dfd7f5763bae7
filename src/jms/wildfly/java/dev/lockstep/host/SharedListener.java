package dev.lockstep.host;

import io.undertow.server.HttpHandler;
import io.undertow.servlet.api.DeploymentInfo;
import io.undertow.servlet.spec.ServletContextImpl;
import io.undertow.util.Headers;
import io.undertow.util.StatusCodes;
import io.undertow.util.URLUtils;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jboss.as.server.deployment.AttachmentKey;
import org.jboss.as.server.deployment.DeploymentPhaseContext;
import org.jboss.as.server.deployment.DeploymentUnit;
import org.jboss.as.server.deployment.DeploymentUnitProcessor;
import org.jspecify.annotations.NullMarked;
import org.wildfly.extension.undertow.deployment.UndertowAttachments;

/** Puts the handlers around each application that make up for the settings of Lockstep's listener. */
@NullMarked
final class SharedListener implements DeploymentUnitProcessor {
    /** The name of Lockstep's HTTP server, of its host, and of the worker of its listeners. */
    static final String SERVER = "lockstep";

    private static final AttachmentKey<String> ROUTED_PATH = AttachmentKey.create(String.class);
    private static final Path STARTING = Path.of(System.getProperty("jboss.home.dir"), "modules/dev/lockstep/starting.json");

    private final String lockstepRoot;
    private final long maxBody;

    SharedListener(String lockstepRoot, long maxBody) {
        this.lockstepRoot = lockstepRoot;
        this.maxBody = maxBody;
    }

    @Override
    public void deploy(DeploymentPhaseContext phase) {
        DeploymentUnit unit = phase.getDeploymentUnit();
        unit.addToAttachmentList(UndertowAttachments.UNDERTOW_SERVLET_EXTENSIONS, (deployment, context) -> {
            Owner owner = Owner.of(deployment.getClassLoader());
            if (SERVER.equals(deployment.getHostName())) {
                String path = URLUtils.normalizeSlashes(deployment.getContextPath());
                unit.putAttachment(ROUTED_PATH, path);
                ContextRouter.add(path, owner);
            }
            ServletContextImpl undertow = (ServletContextImpl) context;
            if (owner == Owner.LOCKSTEP) {
                deployment.addInitialHandlerChainWrapper(lockstep -> new OverlayDecoder(lockstep, undertow.getDeployment()));
            } else {
                wrap(deployment, undertow);
            }
            deployment.addInnerHandlerChainWrapper(servlets -> new DispatchDecoder(servlets, undertow.getDeployment()));
        });
    }

    @Override
    public void undeploy(DeploymentUnit unit) {
        Optional.ofNullable(unit.removeAttachment(ROUTED_PATH)).ifPresent(ContextRouter::remove);
    }

    /** The wrapper that is added last comes first, also before the rules of an undertow-handlers.conf. */
    private void wrap(DeploymentInfo deployment, ServletContextImpl context) {
        boolean surroundsLockstep = SERVER.equals(deployment.getHostName()) && lockstepRoot.length() > 1
            && lockstepRoot.startsWith(context.getContextPath() + "/");
        deployment.addInitialHandlerChainWrapper(application -> {
            HttpHandler likeStock = new StockTimeouts(new RequestDecoder(new BodyLimit(application, context.getDeployment(), maxBody)));
            return exchange -> {
                if (!exchange.getConnection().getWorker().getName().equals(SERVER)) {
                    application.handleRequest(exchange);
                } else if (surroundsLockstep && exchange.getRequestPath().startsWith(lockstepRoot + "/")) {
                    // Lockstep is not deployed yet, and its clients would take the application's 404 as final
                    exchange.setStatusCode(StatusCodes.SERVICE_UNAVAILABLE).getResponseHeaders().put(Headers.RETRY_AFTER, 2)
                        .put(Headers.CONTENT_TYPE, "application/json");
                    exchange.getResponseSender().send(Files.readString(STARTING));
                } else {
                    likeStock.handleRequest(exchange);
                }
            };
        });
    }
}
