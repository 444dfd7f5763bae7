package dev.lockstep.host;

import io.undertow.server.HttpHandler;
import java.util.Collections;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Supplier;
import org.jboss.msc.Service;
import org.jboss.msc.service.ServiceBuilder;
import org.jboss.msc.service.ServiceName;
import org.jboss.msc.service.ServiceTarget;
import org.jboss.msc.service.StartContext;
import org.jboss.msc.service.StopContext;
import org.jspecify.annotations.NullMarked;
import org.wildfly.extension.undertow.Host;
import org.wildfly.extension.undertow.UndertowEventListener;
import org.wildfly.extension.undertow.UndertowFilter;
import org.wildfly.extension.undertow.UndertowService;

/** Gives each host of Lockstep's HTTP server a {@link RequestDecoder}, also one that is added later. Applications wait for this service. */
@NullMarked
final class DecodingHosts implements Service, UndertowEventListener {
    static final ServiceName NAME = ServiceName.of("lockstep", "decoding-hosts");

    private final Supplier<UndertowService> undertow;
    /** A host keeps its filters when it starts again. */
    private final Set<Host> hostsWithDecoder = Collections.newSetFromMap(new WeakHashMap<>());

    private DecodingHosts(Supplier<UndertowService> undertow) {
        this.undertow = undertow;
    }

    static DecodingHosts install(ServiceTarget target) {
        ServiceBuilder<?> builder = target.addService();
        builder.provides(NAME);
        DecodingHosts hosts = new DecodingHosts(builder.requires(ServiceName.parse("org.wildfly.undertow")));
        builder.setInstance(hosts).install();
        return hosts;
    }

    @Override
    public void start(StartContext context) {
        undertow.get().registerListener(this);
        addDecoders();
    }

    @Override
    public void stop(StopContext context) {
        undertow.get().unregisterListener(this);
    }

    /** WildFly does not report the start of a host, only that of its locations. */
    @Override
    public void onDeploymentStart(String location, Host host) {
        addDecoders();
    }

    /** To be called before an application gets requests. */
    synchronized void addDecoders() {
        undertow.get().getServers().stream().filter(server -> server.getName().equals(SharedListener.SERVER))
            .flatMap(server -> server.getHosts().stream()).filter(hostsWithDecoder::add).forEach(DecodingHosts::addDecoder);
    }

    private static void addDecoder(Host host) {
        // the host builds its handlers under this lock, and would keep those that it is building
        synchronized (host) {
            host.addFilter(new UndertowFilter() {
                // the filters of a configuration have 1 or more, and the order of equal ones changes with each start
                @Override
                public int getPriority() {
                    return 0;
                }

                @Override
                public HttpHandler wrap(HttpHandler next) {
                    return new RequestDecoder(next, host);
                }
            });
        }
    }
}
