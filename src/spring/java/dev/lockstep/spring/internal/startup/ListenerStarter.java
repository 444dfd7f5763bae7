package dev.lockstep.spring.internal.startup;

import dev.lockstep.client.CallFailedException;
import dev.lockstep.client.LockstepClient;
import dev.lockstep.client.RemoteLockstep.Consuming;
import dev.lockstep.client.Subscription;
import dev.lockstep.internal.PayloadCodecs;
import dev.lockstep.spring.LockstepListener;
import dev.lockstep.spring.internal.json.ApplicationCodec;
import dev.lockstep.spring.internal.startup.ListenerDiscovery.Listener;
import java.util.List;
import java.util.concurrent.ThreadFactory;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.NullMarked;
import org.springframework.core.task.VirtualThreadTaskExecutor;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;

/** Checks that listeners can run, and starts their consumers. */
@NullMarked
public record ListenerStarter(LockstepClient client, ApplicationCodec codec, boolean usesVirtualThreads) {
    private static final Log LOG = LogFactory.getLog(LockstepListener.class);
    private static final ScopedValue<Boolean> IS_LISTENER_THREAD = ScopedValue.newInstance();

    public static boolean isListenerThread() {
        return IS_LISTENER_THREAD.isBound();
    }

    /** Throws if the server rejects a listener's filter. Other failures may pass, and the consumers report them. */
    public void registerGroups(List<Listener> listeners) {
        for (Listener listener : listeners) {
            if (!registerGroup(listener)) {
                return;
            }
        }
    }

    /** Returns false if no server has answered. Each further listener would wait for that again. */
    private boolean registerGroup(Listener listener) {
        Subscription subscription = listener.subscription();
        try {
            if (!subscription.group().isEmpty()) {
                client.registerGroup(subscription);
            }
            return true;
        } catch (CallFailedException e) {
            String refusal = "the @LockstepListener " + listener.name() + " is refused: its where ";
            switch (e.code()) {
                case "bad_where" -> throw new IllegalStateException(refusal + "is invalid: " + e.getMessage(), e);
                case "where_mismatch" -> throw new IllegalStateException(refusal + "differs from that of the group " + subscription.group()
                    + " on the queue " + subscription.queue() + ": " + e.getMessage() + " (docs/filters.md#changing-a-filter)", e);
                default -> LOG.debug("The group of " + listener.name() + " is left to its first pop", e);
            }
            return e.status() != 0;
        }
    }

    public Consuming start(Listener listener) {
        // of the applications that a test framework has cached, the one in use starts its listeners
        PayloadCodecs.register(codec);
        String prefix = "lockstep-" + listener.subscription().queue() + "-";
        ThreadFactory threads = usesVirtualThreads ? new VirtualThreadTaskExecutor(prefix).getVirtualThreadFactory()
            : new CustomizableThreadFactory(prefix);
        return listener.start(client.handlerThreads(work -> {
            Thread thread = threads.newThread(
                () -> ScopedValue.where(IS_LISTENER_THREAD, true).run(() -> PayloadCodecs.runWith(codec, work)));
            thread.setContextClassLoader(codec.classLoader());
            return thread;
        }));
    }
}
