package dev.lockstep.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.client.LockstepClient;
import dev.lockstep.client.Recurrence;
import dev.lockstep.client.ScheduleState;
import dev.lockstep.spring.internal.startup.Declarations;
import dev.lockstep.step.Push;
import dev.lockstep.step.Timer;
import dev.lockstep.testing.Broker;
import dev.lockstep.testkit.TestedLockstep;
import dev.lockstep.worker.spi.Message;
import dev.lockstep.worker.spi.QueueDefinition;
import dev.lockstep.worker.spi.Scheduled;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.dao.DataAccessException;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.support.TransactionTemplate;

/** Lockstep's {@link Scheduled} on a bean, and the timers of the template. */
class SpringSchedulesIT extends OnSharedServer {
    record Report(String kind) {
    }

    @Scheduled(name = "${queue}-report", everySeconds = 1, payload = "{\"kind\": \"sales\"}", partition = "north", overlap = false,
        missed = 3)
    static class Reports {
        final List<String> runs = new CopyOnWriteArrayList<>();

        @LockstepListener(queue = "${queue}", group = "g")
        void run(Report report, Message message) {
            runs.add(report.kind() + " " + message.partition());
        }
    }

    @Scheduled(everySeconds = 1)
    static class NoListener {
    }

    @QueueDefinition(name = "${queue}", options = {"encryptionEnabled=true", "ordered=false", "retryLimit=7"})
    static class Sealed {
    }

    private final String name = Broker.unique("spring");
    private final Application application = new Application().with("queue", name).with("spring.application.name", name);
    private final LockstepClient client = new LockstepClient(URI.create(Application.SERVER));

    private Application overriding(String option, Object value) {
        return application.with(Reports.class.getName() + "/Scheduled/" + option, value);
    }

    @SpringTest
    void theListenerGetsEachRunAndAPauseStays() {
        try {
            try (ConfigurableApplicationContext context = application.start(Reports.class)) {
                await().until(() -> context.getBean(Reports.class).runs.contains("sales north"));
            }
            client.pauseSchedule(name + "-report", true);
            overriding("everySeconds", 0);
            overriding("cron", "0 6 * * MON-FRI");
            overriding("timeZone", "Europe/Berlin").start(Reports.class).close();
            JsonNode stored = Broker.ofTestServer().http().get("/api/v1/schedules/" + name + "-report").json();
            assertEquals(List.of("0 6 * * MON-FRI", "Europe/Berlin", "false", "g", "3", "true"),
                Stream.of("cron", "timeZone", "overlap", "consumerGroup", "missed", "paused").map(stored::get).map(JsonNode::asText)
                    .toList());
        } finally {
            client.deleteSchedule(name + "-report");
        }
    }

    @SpringTest
    void onlyWhatHasLeftTheCodeOfThisApplicationIsDeleted() {
        try {
            application.start(Reports.class).close();
            declare("-x-class-gone", name, "com.example.Gone");
            declare("-x-renamed", name, Reports.class.getName() + " former name");
            declare("-foreign", "another application", "com.example.Gone");
            try (ConfigurableApplicationContext context = application.start()) {
                await().until(() -> schedules().size() <= 2 && context.isRunning());
                assertEquals(List.of(name + "-foreign", name + "-report"), schedules());
            }
        } finally {
            schedules().forEach(client::deleteSchedule);
        }
    }

    @SpringTest
    void aScheduleLivesWhileARunningInstanceDeclaresIt() {
        try (ConfigurableApplicationContext newer = application.start(Reports.class);
                ConfigurableApplicationContext alsoNewer = application.start(Reports.class)) {
            client.deleteSchedule(name + "-report");
            assertEquals(List.of(name + "-report"), schedulesAfterRenewal(newer));
            schedulesAfterRenewal(alsoNewer);
            // as the older version sees it, which does not have the class
            declare("-report", name, "com.example.Newer");
            try (ConfigurableApplicationContext older = application.start()) {
                assertEquals(List.of(name + "-report"), schedulesAfterRenewal(older));
                alsoNewer.close();
                assertEquals(List.of(name + "-report"), schedulesAfterRenewal(older));
                newer.close();
                assertEquals(List.of(), schedulesAfterRenewal(older));
            }
        } finally {
            schedules().forEach(client::deleteSchedule);
        }
    }

    @SpringTest(BootVersion.THREE)
    void encryptionIsJudgedAfterTheSchedulesOfTheApplicationAndOutlivesADeletion() {
        Supplier<String> options = () -> client.options(name).map(found -> found.tree())
            .map(all -> all.get("encryptionEnabled") + " " + all.get("ordered") + " " + all.get("retryLimit")).orElse("");
        try {
            application.start(Reports.class).close();
            application.assertRefused("plain text: " + name + "-report.", Reports.class, Sealed.class);
            declare("-x-class-gone", name, "com.example.Gone");

            try (ConfigurableApplicationContext _ = overriding("payload", "{}").start(Reports.class, Sealed.class)) {
                assertEquals("true false 7", options.get());
                assertEquals(List.of(name + "-report"), schedules());

                Broker.ofTestServer().http().delete("/api/v1/resources/queues/" + name);
                await().until(options::get, "true false 7"::equals);
            }
        } finally {
            schedules().forEach(client::deleteSchedule);
        }
    }

    @SpringTest
    void aDisabledScheduleIsDeleted() {
        application.start(Reports.class).close();
        assertEquals(List.of(name + "-report"), schedules());
        try (ConfigurableApplicationContext context = overriding("cron", "-").start(Reports.class)) {
            assertEquals(List.of(), schedulesAfterRenewal(context));
        }
    }

    @SpringTest
    void aPauseSurvivesAnInstanceThatDisablesTheSchedule() {
        application.start(Reports.class).close();
        client.pauseSchedule(name + "-report", true);
        try (ConfigurableApplicationContext disabled = overriding("cron", "-").start(Reports.class)) {
            assertEquals(List.of(name + "-report"), schedulesAfterRenewal(disabled));
            overriding("cron", "").start(Reports.class).close();
            assertTrue(Broker.ofTestServer().http().get("/api/v1/schedules/" + name + "-report").json().get("paused").asBoolean());

            client.pauseSchedule(name + "-report", false);
            assertEquals(List.of(), schedulesAfterRenewal(disabled));
        } finally {
            schedules().forEach(client::deleteSchedule);
        }
    }

    @SpringTest(BootVersion.THREE)
    void aRenamedClassKeepsThePause() {
        try {
            client.schedule(name + "-former", Recurrence.everySeconds(3600).withoutOverlap("g"), Push.to(name, 1).partition("north")
                .header("lockstep.application", name).header("lockstep.declaration", "com.example.FormerName"));
            client.pauseSchedule(name + "-former", true);
            try (ConfigurableApplicationContext context = application.start(Reports.class)) {
                assertEquals(List.of(name + "-report"), schedulesAfterRenewal(context));
                JsonNode stored = Broker.ofTestServer().http().get("/api/v1/schedules/" + name + "-report").json();
                assertTrue(stored.get("paused").asBoolean());
                assertTrue(stored.get("lastRunAt").isNull());
            }
        } finally {
            schedules().forEach(client::deleteSchedule);
        }
    }

    @SpringTest(BootVersion.THREE)
    void aListenerIsWarnedOfAScheduleThatNobodyHolds() {
        UUID older = UUID.randomUUID();
        Push run = Push.to(name, 1).header("lockstep.application", "earlier name");
        Recurrence yearly = Recurrence.everySeconds(31_536_000);
        client.declareSchedule(name + "-left", yearly, run, older);
        client.declareSchedule(name + "-of-others", yearly.withoutOverlap("others"), run, older);
        PrintStream console = System.out;
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        Supplier<List<String>> logged =
            () -> log.toString(UTF_8).lines().filter(line -> line.contains("The listener") && line.contains(name)).toList();
        System.setOut(new PrintStream(log, true, UTF_8));
        try (ConfigurableApplicationContext context = application.start(Reports.class)) {
            renew(context);
            assertEquals(List.of(), logged.get());

            Stream.of("-left", "-of-others").forEach(suffix -> client.leaseSchedule(name + suffix, older, Duration.ZERO));
            renew(context);
            assertEquals(3, schedulesAfterRenewal(context).size());
            assertLinesMatch(List.of(".* of earlier name .*DELETE /api/v1/schedules/" + name + "-left.*spring.application.name.*"),
                logged.get());
        } finally {
            System.setOut(console);
            schedules().forEach(client::deleteSchedule);
        }
    }

    /** Does now what an instance does periodically. */
    static void renew(ConfigurableApplicationContext instance) {
        instance.getBean(Declarations.class).maintain();
    }

    private List<String> schedulesAfterRenewal(ConfigurableApplicationContext instance) {
        renew(instance);
        return schedules();
    }

    private void declare(String suffix, String owner, String declaration) {
        client.schedule(name + suffix, Recurrence.everySeconds(3600),
            Push.to(name, 1).header("lockstep.application", owner).header("lockstep.declaration", declaration));
    }

    private List<String> schedules() {
        return client.schedules().stream().map(ScheduleState::name).filter(one -> one.startsWith(name)).toList();
    }

    @SpringTest
    void aTimerIsSetAndCancelledInTheTransaction() {
        try (ConfigurableApplicationContext context = application.start(SpringDiscoveryIT.Mails.class)) {
            LockstepTemplate lockstep = context.getBean(LockstepTemplate.class);
            TransactionTemplate transactions = context.getBean(TransactionTemplate.class);
            Function<String, Timer> later = key -> Timer.schedule(name, key, Duration.ofHours(1), key, lockstep.json(key));
            assertThrows(IllegalTransactionStateException.class, () -> lockstep.timer(later.apply("outside")));
            transactions.executeWithoutResult(status -> Stream.of("kept", "cancelled").map(later).forEach(lockstep::timer));
            transactions.executeWithoutResult(status -> {
                lockstep.timer(later.apply("undone"));
                lockstep.timer(Timer.cancel(name, "kept"));
                status.setRollbackOnly();
            });
            assertThrows(UnexpectedRollbackException.class, () -> transactions.executeWithoutResult(status -> {
                lockstep.timer(later.apply("aborted"));
                assertThrows(DataAccessException.class, () -> lockstep.timer(later.apply("k".repeat(3000))));
            }));
            transactions.executeWithoutResult(status -> {
                assertTrue(lockstep.timer(Timer.cancel(name, "cancelled")));
                assertFalse(lockstep.timer(Timer.cancel(name, "undone")));
            });

            assertEquals(1, TestedLockstep.at(URI.create(Application.SERVER)).fireTimers(name));
            await().until(context.getBean(SpringDiscoveryIT.Mails.class)::get, List.of("kept")::equals);
        }
    }

    @SpringTest
    void aScheduleThatCannotRunStopsTheStart() {
        application.assertRefused("exactly one @LockstepListener", NoListener.class);
        overriding("cron", "every day").assertRefused("either cron or everySeconds", Reports.class);
        overriding("everySeconds", 0).assertRefused("the @Scheduled of " + Reports.class.getName() + " is refused", Reports.class);
        overriding("timeZone", "Nowhere").assertRefused("Nowhere", Reports.class);
        assertEquals(List.of(), schedules());
    }
}
