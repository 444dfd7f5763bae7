package dev.lockstep.released;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.client.LockstepClient;
import dev.lockstep.model.UpgradeHistories;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.ServerProcess;
import dev.lockstep.testing.TestDatabase;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Replaces two nodes of a release one after the other, as {@code docs/upgrading.md} describes. Meanwhile the programs of that
 * release keep sending and forwarding numbers, outside the servers and in a handler on each node.
 */
class RollingUpgradeBeforeRelease {
    private static final int NUMBERS_OF_A_STAGE = 20;

    private final TestDatabase database = TestDatabase.create("rolling_upgrade");
    private final ResultQueue ofHandlers = ResultQueue.of(database, "handler");
    private final List<ReleasedProgram> programs = new ArrayList<>();
    private final ScheduledExecutorService sender = Executors.newSingleThreadScheduledExecutor();
    private final AtomicInteger sent = new AtomicInteger();
    private final List<RuntimeException> failedSends = new CopyOnWriteArrayList<>();

    /** The first upgrade locks tables that running jobs use. */
    static Stream<Release> releases() {
        return Stream.of(Release.V1_4_0, Release.latest());
    }

    @ParameterizedTest
    @MethodSource("releases")
    void losesAndRepeatsNothing(Release release) throws Exception {
        Path old = release.buildServer();
        try (ServerProcess firstOld = node(release, ServerProcess.builtIn(old, "rolling-old-1"));
             ServerProcess secondOld = node(release, ServerProcess.builtIn(old, "rolling-old-2")).deploying(SlowJobs.war());
             ServerProcess firstNew = node(release, ServerProcess.named("rolling-new-1"));
             ServerProcess secondNew = node(release, ServerProcess.named("rolling-new-2"))) {
            assertEquals(release.toString(), versionOf(firstOld.start()));
            secondOld.start();
            startPrograms(release, firstOld, secondOld, firstNew, secondNew);
            BulkImport bulk = new BulkImport(firstOld, database);
            bulk.work(firstOld, secondOld);
            awaitProgress();

            firstOld.stop();
            try (SlowJobs jobs = new SlowJobs(secondOld)) {
                jobs.assertUndisturbed();
                assertNotEquals(release.toString(), versionOf(firstNew.start()));
                jobs.assertUndisturbed();
            }
            awaitProgress();
            assertEquals(200, secondOld.http().get("/health").status());
            assertEquals(formatOf(firstNew) > formatOf(secondOld), isUpgradeUnderWay());
            bulk.work(firstNew, secondOld);
            bulk.work(secondOld, firstNew);
            assertEquals(release.compareTo(Release.V1_7_0) >= 0, bulk.hasMarks(), "marks, which nodes before 1.7.0 cannot read");

            secondOld.stop();
            secondNew.start();
            await("the end of the upgrade").atMost(ResultQueue.PATIENCE).pollInterval(Duration.ofSeconds(1))
                .until(() -> !isUpgradeUnderWay());
            awaitProgress();
            bulk.work(firstNew, secondNew);
            assertTrue(bulk.hasMarks());
            bulk.assertFinishes(secondNew);
            assertAllFinish(release);
        } finally {
            sender.shutdownNow();
            programs.forEach(ReleasedProgram::close);
        }
    }

    @Test
    void anOldAndANewNodeAgreeWithTheModel() throws Exception {
        Path war = LockstepArchive.fileWith(Path.of(System.getProperty("test.war")), "dev.lockstep.model", "dev.lockstep.testing");
        try (ServerProcess old = ServerProcess.builtIn(Release.V1_6_0.buildServer(), "model-old").on(database).start();
             ServerProcess upgraded = ServerProcess.named("model-new").running(war).on(database).start()) {
            new UpgradeHistories(upgraded.http(), database, Optional.of(old)).compare(24);
        }
    }

    @Test
    void bothNodesReplayTheDeadLettersOfAnEncryptedQueue() throws Exception {
        try (ServerProcess old = withKey(ServerProcess.builtIn(Release.V1_7_0.buildServer(), "vault-old")).start();
             ServerProcess upgraded = withKey(ServerProcess.named("vault-new"))) {
            VaultLetters letters = new VaultLetters(old);
            List<String> before = letters.make(old);
            upgraded.start();
            for (ServerProcess maker : List.of(upgraded, old)) {
                letters.assertReplays(old, letters.make(maker));
                letters.assertReplays(upgraded, letters.make(maker));
            }
            List<String> during = letters.make(upgraded);
            assertEquals(4, letters.plain());

            old.stop();
            await("the end of the upgrade").atMost(ResultQueue.PATIENCE).until(() -> letters.plain() == 0);
            List<String> after = letters.make(upgraded);
            assertEquals(0, letters.plain());
            Stream.of(before, during, after).forEach(payloads -> letters.assertReplays(upgraded, payloads));
        }
    }

    private ServerProcess withKey(ServerProcess server) {
        return server.on(database).with("LOCKSTEP_ENCRYPTION_KEY", ServerProcess.KEY);
    }

    private ServerProcess node(Release release, ServerProcess server) throws Exception {
        return server.on(database).deploying(release.war());
    }

    private static String versionOf(ServerProcess node) {
        return node.http().get("/health").json().required("version").asText();
    }

    private static int formatOf(ServerProcess node) {
        return node.http().get("/health").json().required("dataFormat").asInt();
    }

    private boolean isUpgradeUnderWay() {
        return database.number("select count(*) from lockstep.system_switch where is_on and name like '%_nodes'") > 0;
    }

    private void startPrograms(Release release, ServerProcess... nodes) throws Exception {
        List<URI> servers = Stream.of(nodes).map(node -> URI.create("http://localhost:" + node.httpPort())).toList();
        for (String name : ReleasedProgram.NAMES) {
            programs.add(new ReleasedProgram(release.classPath(Release.PROGRAMS), name, servers, database));
        }
        LockstepClient client = LockstepClient.builder(servers.toArray(URI[]::new)).build();
        sender.scheduleWithFixedDelay(() -> send(client), 0, 400, TimeUnit.MILLISECONDS);
    }

    private void send(LockstepClient client) {
        try {
            int number = sent.incrementAndGet();
            programs.forEach(program -> program.send(number));
            client.apply(ofHandlers.throughHandler(number));
        } catch (RuntimeException e) {
            failedSends.add(e);
        }
    }

    private void awaitProgress() throws Exception {
        int number = sent.get() + NUMBERS_OF_A_STAGE;
        for (ReleasedProgram program : programs) {
            program.awaitNumber(number);
        }
        assertEquals(List.of(), failedSends);
        ofHandlers.awaitNumber(number);
    }

    private void assertAllFinish(Release release) throws Exception {
        sender.shutdown();
        assertTrue(sender.awaitTermination(ResultQueue.PATIENCE.toSeconds(), TimeUnit.SECONDS));
        assertEquals(List.of(), failedSends);
        for (ReleasedProgram program : programs) {
            program.assertFinishes(sent.get());
        }
        ofHandlers.awaitNumber(sent.get());
        ofHandlers.assertEachOnceAndInOrder(sent.get());
        assertEquals(0, database.number("select count(*) from lockstep.dead_letter"));
        System.out.println("Each program has forwarded " + sent + " numbers during the upgrade from " + release);
    }
}
