package dev.lockstep.host;

import io.undertow.server.HttpHandler;
import io.undertow.server.HttpServerExchange;
import io.undertow.server.handlers.builder.PredicatedHandler;
import io.undertow.servlet.api.DeploymentInfo;
import io.undertow.servlet.spec.ServletContextImpl;
import io.undertow.util.Headers;
import io.undertow.util.StatusCodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jboss.as.server.deployment.Attachments;
import org.jboss.as.server.deployment.DeploymentPhaseContext;
import org.jboss.as.server.deployment.DeploymentUnit;
import org.jboss.as.server.deployment.DeploymentUnitProcessor;
import org.jspecify.annotations.NullMarked;
import org.wildfly.extension.undertow.deployment.UndertowAttachments;
import org.wildfly.extension.undertow.deployment.UndertowHandlersDeploymentProcessor;

/** Puts the handlers around each application that make up for the settings of Lockstep's listener. */
@NullMarked
final class SharedListener implements DeploymentUnitProcessor {
    /** The name of Lockstep's HTTP server, of its host, and of the worker of its listeners. */
    static final String SERVER = "lockstep";

    private static final Path STARTING = Path.of(System.getProperty("jboss.home.dir"), "modules/dev/lockstep/starting.json");

    private final String lockstepRoot;
    private final BodyLimits limits;
    private final DecodingHosts hosts;

    SharedListener(String lockstepRoot, BodyLimits limits, DecodingHosts hosts) {
        this.lockstepRoot = lockstepRoot;
        this.limits = limits;
        this.hosts = hosts;
    }

    @Override
    public void deploy(DeploymentPhaseContext phase) {
        RefusedBodyFilter.install();
        DeploymentUnit unit = phase.getDeploymentUnit();
        unit.addToAttachmentList(Attachments.WEB_DEPENDENCIES, DecodingHosts.NAME);
        List<PredicatedHandler> rules = unit.getAttachment(UndertowHandlersDeploymentProcessor.PREDICATED_HANDLERS);
        if (rules != null) {
            unit.putAttachment(UndertowHandlersDeploymentProcessor.PREDICATED_HANDLERS,
                rules.stream().map(RewriteDecoder::decoding).toList());
        }
        unit.addToAttachmentList(UndertowAttachments.UNDERTOW_SERVLET_EXTENSIONS, (deployment, context) -> {
            ServletContextImpl undertow = (ServletContextImpl) context;
            hosts.addDecoders();
            wrap(deployment, undertow);
            deployment.addInnerHandlerChainWrapper(servlets -> new DispatchDecoder(servlets, undertow.getDeployment()));
        });
    }

    /** The wrapper that is added last comes first, also before the rules of an undertow-handlers.conf. */
    private void wrap(DeploymentInfo deployment, ServletContextImpl context) {
        boolean isApplication = Owner.of(deployment.getClassLoader()) != Owner.LOCKSTEP;
        boolean surroundsLockstep = isApplication && SERVER.equals(deployment.getHostName()) && lockstepRoot.length() > 1
            && lockstepRoot.startsWith(context.getContextPath() + "/");
        deployment.addInitialHandlerChainWrapper(application -> {
            // a rule of the host may have rewritten the request
            HttpHandler decoded = new RewriteDecoder(application);
            HttpHandler likeStock = isApplication ? new StockTimeouts(new BodyLimit(decoded, context.getDeployment(), limits)) : decoded;
            return exchange -> {
                if (!exchange.getConnection().getWorker().getName().equals(SERVER)) {
                    application.handleRequest(exchange);
                } else if (Urls.areUndecoded(exchange) && !DispatchDecoder.hasBegun(exchange)) {
                    // it has waited for the server's start, behind handlers that were built before the host had its decoder
                    respondStarting(exchange);
                } else if (surroundsLockstep && exchange.getRequestPath().startsWith(lockstepRoot + "/")) {
                    // Lockstep is not deployed yet, and its clients would take the application's 404 as final
                    respondStarting(exchange);
                } else {
                    likeStock.handleRequest(exchange);
                }
            };
        });
    }

    private static void respondStarting(HttpServerExchange exchange) throws IOException {
        exchange.setStatusCode(StatusCodes.SERVICE_UNAVAILABLE).getResponseHeaders().put(Headers.RETRY_AFTER, 2)
            .put(Headers.CONTENT_TYPE, "application/json");
        exchange.getResponseSender().send(Files.readString(STARTING));
    }
}
