package dev.lockstep.platform.connection;

import io.undertow.server.ExchangeCompletionListener;
import io.undertow.server.HttpHandler;
import io.undertow.server.HttpServerExchange;
import io.undertow.servlet.ServletExtension;
import io.undertow.servlet.api.DeploymentInfo;
import io.undertow.servlet.handlers.ServletRequestContext;
import io.undertow.util.Headers;
import jakarta.servlet.ServletContext;
import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Puts our handlers around the application. Undertow finds this class through {@code META-INF/services}; other servers ignore it. */
public class UndertowExtension implements ServletExtension {
    private static final String HEALTH = "/health";
    private static final int HEALTH_THREADS = 4;
    private static final int WAITING_HEALTH_CALLS = 1000;
    private static final String NOT_FOUND = "{\"error\":\"no such route\",\"code\":\"no_such_route\"}";

    @Override
    public void handleDeployment(DeploymentInfo deployment, ServletContext context) {
        if (deployment.getClassLoader() != UndertowExtension.class.getClassLoader()) {
            // an application that imports Lockstep's services
            return;
        }
        ParseErrorBodies parseErrors = new ParseErrorBodies();
        StopGate stopGate = new StopGate();
        deployment.addInitialHandlerChainWrapper(application -> {
            HttpHandler receiver = StopGate.before(new BodyReceiver(withHealthApart(application),
                () -> (BodyRules) context.getAttribute(BodyRules.ATTRIBUTE)));
            return exchange -> {
                parseErrors.begin();
                stopGate.guard(exchange);
                exchange.addExchangeCompleteListener(UndertowExtension::completeOnIoThread);
                MinimumReadRate.require(exchange);
                WriteTimeout.confine(exchange);
                receiver.handleRequest(exchange);
            };
        });
        deployment.addInnerHandlerChainWrapper(next -> exchange -> {
            exchange.getAttachment(ServletRequestContext.ATTACHMENT_KEY).getServletRequest()
                .setAttribute(ClientConnection.ATTRIBUTE, new UndertowConnection(exchange));
            next.handleRequest(exchange);
        });
        deployment.addDeploymentCompleteListener(new ServletContextListener() {
            @Override
            public void contextDestroyed(ServletContextEvent event) {
                parseErrors.end();
                stopGate.end();
            }
        });
    }

    /**
     * If another thread completes the exchange, Undertow's I/O thread may get the client's next request in the middle of it, and spins until
     * that thread has finished. With few processors this takes more CPU than reading all requests.
     */
    private static void completeOnIoThread(HttpServerExchange exchange, ExchangeCompletionListener.NextListener next) {
        if (exchange.isInIoThread()) {
            next.proceed();
            return;
        }
        try {
            exchange.getIoThread().execute(next::proceed);
        } catch (RejectedExecutionException serverStops) {
            next.proceed();
        }
    }

    /** Health checks have threads of their own, so they are answered while all other threads are busy. */
    private static HttpHandler withHealthApart(HttpHandler application) {
        Executor threads = healthThreads();
        return exchange -> {
            if (HEALTH.equals(exchange.getRelativePath())) {
                exchange.dispatch(threads, application);
            } else {
                application.handleRequest(exchange);
                describeRefusal(exchange);
            }
        };
    }

    private static Executor healthThreads() {
        ThreadPoolExecutor threads = new ThreadPoolExecutor(HEALTH_THREADS, HEALTH_THREADS, 10, TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(WAITING_HEALTH_CALLS), task -> {
                Thread thread = new Thread(task, "lockstep-health");
                thread.setDaemon(true);
                return thread;
            });
        // so none is left after an undeployment
        threads.allowCoreThreadTimeOut(true);
        return threads;
    }

    /** The servlet container refuses paths such as /WEB-INF by itself, without a body. */
    private static void describeRefusal(HttpServerExchange exchange) {
        if (exchange.isInIoThread() && !exchange.isDispatched() && exchange.getStatusCode() == 404) {
            exchange.getResponseHeaders().put(Headers.CONTENT_TYPE, "application/json");
            exchange.getResponseSender().send(NOT_FOUND);
        }
    }
}
