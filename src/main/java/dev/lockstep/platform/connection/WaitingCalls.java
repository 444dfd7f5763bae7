package dev.lockstep.platform.connection;

import dev.lockstep.platform.cell.ServerWide;
import dev.lockstep.platform.configuration.Setting;
import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.metrics.CallNames;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.platform.security.ClientAddress;
import dev.lockstep.platform.security.CurrentCaller;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.ext.Provider;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Limits how many long polls wait at once, for each caller and in all: every one of them keeps a connection and some memory. A caller is
 * identified by the subject of its token, or by its address if it has none.
 */
@Provider
@ServerWide
@ApplicationScoped
public class WaitingCalls implements ContainerRequestFilter, ContainerResponseFilter {
    private static final String CALLER = WaitingCalls.class.getName();
    private static final long HEAP_PER_CALL = 64 * 1024;

    private final AtomicInteger all = new AtomicInteger();
    private final Map<String, Integer> byCaller = new ConcurrentHashMap<>();
    @Inject
    private Settings settings;
    @Inject
    private CurrentCaller caller;
    @Context
    private HttpServletRequest request;

    @Override
    public void filter(ContainerRequestContext call) {
        if (CallNames.isLongPoll(call) && call.getProperty(CALLER) == null) {
            Caller by = caller.get();
            String who = by.producerSub() == null ? ClientAddress.of(request, settings) : by.tenant() + " " + by.producerSub();
            enter(who, Math.min(settings.number(Setting.MAX_WAITING_POPS), Runtime.getRuntime().maxMemory() / HEAP_PER_CALL),
                settings.number(Setting.MAX_WAITING_POPS_PER_CALLER));
            call.setProperty(CALLER, who);
        }
    }

    @Override
    public void filter(ContainerRequestContext call, ContainerResponseContext response) {
        if (call.getProperty(CALLER) instanceof String who) {
            call.removeProperty(CALLER);
            leave(who);
        }
    }

    /** @throws Refusal {@code overloaded} if too many wait already */
    void enter(String who, long most, long mostOfCaller) {
        int ofCaller = byCaller.merge(who, 1, Integer::sum);
        if (all.incrementAndGet() > most || ofCaller > mostOfCaller) {
            leave(who);
            throw new Refusal(ErrorCode.OVERLOADED, "too many pops wait for messages already");
        }
    }

    void leave(String who) {
        all.decrementAndGet();
        byCaller.compute(who, (same, waiting) -> waiting == 1 ? null : waiting - 1);
    }
}
