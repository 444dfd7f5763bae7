package dev.lockstep.spring;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.client.LockstepClient;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.TypoLog;
import dev.lockstep.worker.spi.QueueDefinition;
import dev.lockstep.worker.spi.Scheduled;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** A setting that is valid but probably mistyped gets one warning, and keeps its meaning. */
class SpringTyposIT extends OnSharedServer {
    @QueueDefinition(name = "${declared}")
    @Scheduled(name = "${schedule}", cron = "@yearly")
    static class Billing {
        @LockstepListener(id = "billing", queue = "${queue}", group = "${group}", maxRetryDelay = "${longest}")
        void bill() {
        }
    }

    private final String name = Broker.unique("typo");
    private final Application application = new Application().with("spring.application.name", name);

    @SpringTest
    void warnsOnceOfEachAndTrimsNothing() {
        application.with("queue", name + " ").with("group", "billing ").with("declared", name + ",refunds").with("schedule", " " + name)
            .with("longest", "600").with("lockstep.listener.retry-delay", 30).with("lockstep.listener.maxRetryDelay", "90")
            .with("spring.lifecycle.timeout-per-shutdown-phase", "20000").with(Billing.class.getName() + "/Scheduled/timezone", "CET");
        TypoLog log = new TypoLog();
        try (ConfigurableApplicationContext context = application.start(Billing.class)) {
            context.getBean(LockstepListeners.class).stop("billing");
            context.getBean(LockstepListeners.class).start("billing");
            LockstepClient client = context.getBean(LockstepClient.class);
            client.deleteSchedule(" " + name);

            log.assertWarnings("queue \"" + name + " \"", "Did you mean \"billing\"?", ",refunds\" is one queue", "schedule \" " + name,
                "maxRetryDelay of the listener billing is 600", "listener.retry-delay is 30, which means 30 milliseconds. Did you mean 30s",
                "max-retry-delay is 90", "shutdown-phase is 20000", "/Scheduled/timeZone?");
            assertTrue(client.options(name + " ").isPresent() && client.options(name).isEmpty());
        }
    }

    @SpringTest
    void isSilentAboutHealthySettings() {
        application.with("queue", name).with("group", "billing team").with("declared", name + ".eu").with("schedule", name + ", yearly")
            .with("longest", "600ms").with("lockstep.listener.retry-delay", 0).with("lockstep.listener.max-retry-delay", "PT1M")
            .with(Billing.class.getName() + "/Scheduled/timeZone", "CET");
        TypoLog log = new TypoLog();
        try (ConfigurableApplicationContext context = application.start(Billing.class)) {
            context.getBean(LockstepClient.class).deleteSchedule(name + ", yearly");
            log.assertWarnings();
        }
    }

    @SpringTest
    void warnsOfMistypedVariablesAndSystemPropertiesButNotOfThoseForOthers() {
        Map<String, Object> variables = Stream.of("LISTENER_CONCURENCY", "LISTENER_THREADS", "TOKN", "LISTENER_LEASE_SECONDS",
                "LISTENER_MESSAGESPERTRANSACTION", "RECORDING_STRICT", "PORT", "PG_URL", "SERVICE_HOST", "LISTENER_SLOTS")
            .collect(Collectors.toMap(suffix -> "LOCKSTEP_" + suffix, suffix -> "1"));
        variables.put("LOCKSTEP_URL_0", Application.SERVER);
        Map<String, Object> properties = Map.of("lockstep.listner.lease-ahead", "1", "lockstep.listener.retry.delay", "1s",
            "lockstep.listener.autoStartup", "1", "lockstep.archive", "1");
        application.withoutDatabase().with("lockstep.listener.concurrency", "${LOCKSTEP_LISTENER_SLOTS:2}").initializedBy(context -> {
            MutablePropertySources sources = context.getEnvironment().getPropertySources();
            sources.replace("systemEnvironment", new SystemEnvironmentPropertySource("systemEnvironment", variables));
            sources.replace("systemProperties", new MapPropertySource("systemProperties", properties));
        });
        TypoLog log = new TypoLog();
        application.start().close();
        log.assertWarnings("LOCKSTEP_LISTENER_CONCURENCY is unknown, and Lockstep ignores it. Did you mean LOCKSTEP_LISTENER_CONCURRENCY?",
            "LOCKSTEP_LISTENER_THREADS", "LOCKSTEP_TOKEN?", "lockstep.listener.lease-ahead?", "lockstep.listener.retry-delay?");
    }
}
