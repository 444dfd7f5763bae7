package dev.lockstep.spring.internal;

import dev.lockstep.step.Typos;
import dev.lockstep.worker.spi.Scheduled;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.handler.IgnoreErrorsBindHandler;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.Environment;
import org.springframework.core.env.PropertySource;

/** Gives {@link Typos} the application's properties as they were typed. */
@NullMarked
public final class SettingChecks {
    /** The last one is the grace period of the listeners. */
    private static final List<String> DURATIONS =
        List.of("lockstep.listener.retry-delay", "lockstep.listener.max-retry-delay", "spring.lifecycle.timeout-per-shutdown-phase");

    private SettingChecks() {
    }

    public static void checkDurations(Environment environment) {
        Binder binder = Binder.get(environment);
        DURATIONS.forEach(name -> binder.bind(name, Bindable.of(String.class), new IgnoreErrorsBindHandler())
            .ifBound(value -> Typos.checkDuration(name, value)));
    }

    public static void checkSchedule(Class<?> type, Environment environment) {
        if (environment instanceof ConfigurableEnvironment sources) {
            Typos.checkOptions(type, List.of(Scheduled.class),
                () -> sources.getPropertySources().stream().flatMap(SettingChecks::names).iterator(),
                name -> Optional.ofNullable(environment.getProperty(name)));
        }
    }

    public static Stream<String> names(PropertySource<?> source) {
        return source instanceof EnumerablePropertySource<?> listed ? Stream.of(listed.getPropertyNames()) : Stream.empty();
    }
}
