package dev.lockstep.spring;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.TimeGauge;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextRefreshedEvent;

/** Shows the age of each listener's oldest running call. A {@code MeterBinder} could be bound before the listeners are known. */
@NullMarked
final class ListenerGauges implements ApplicationListener<ContextRefreshedEvent> {
    private final ObjectProvider<MeterRegistry> registries;
    private final ObjectProvider<LockstepListeners> listeners;

    ListenerGauges(ObjectProvider<MeterRegistry> registries, ObjectProvider<LockstepListeners> listeners) {
        this.registries = registries;
        this.listeners = listeners;
    }

    @Override
    public void onApplicationEvent(ContextRefreshedEvent event) {
        registries.ifUnique(registry -> listeners.ifAvailable(all -> all.ids().forEach(id ->
            TimeGauge.builder("lockstep.listener.oldest.running", all, TimeUnit.MILLISECONDS, same -> same.ageOfOldestCall(id).toMillis())
                .description("The age of the listener's oldest running call").tag("listener", id).register(registry))));
    }
}
