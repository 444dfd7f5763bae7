package dev.lockstep.jms.wildfly;

import org.jboss.msc.service.ServiceRegistry;
import org.jspecify.annotations.NullMarked;

/** The default resource adapter of a stock WildFly. Applications name it although they only mean the default. */
@NullMarked
final class StockAdapter {
    private static final String NAME = "activemq-ra(\\.rar)?";

    private StockAdapter() {
    }

    /** A pooled connection factory, a resource adapter or a deployment of that name has a service of it, and keeps its applications. */
    static boolean isNamedButMissing(String adapter, ServiceRegistry server) {
        return adapter.matches(NAME) && server.getServiceNames().stream().noneMatch(service -> service.getSimpleName().matches(NAME));
    }
}
