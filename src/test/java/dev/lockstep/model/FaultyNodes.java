package dev.lockstep.model;

import dev.lockstep.model.books.Books;
import dev.lockstep.testing.BeanDeployment;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.ServerProcess;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.testing.relay.CommitRelay;
import dev.lockstep.testing.relay.Fate;
import dev.lockstep.worker.BesideArchive;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jboss.shrinkwrap.api.asset.StringAsset;

/** Two nodes that reach their database through one relay. Each has the resource adapter, and the application of {@link Books}. */
final class FaultyNodes implements AutoCloseable {
    private static final String UNIT = """
        <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
          <persistence-unit name="books">
            <jta-data-source>jdbc/lockstep</jta-data-source>
            <shared-cache-mode>ENABLE_SELECTIVE</shared-cache-mode>
          </persistence-unit>
        </persistence>""";

    final TestDatabase database = TestDatabase.create("faulty");
    final CommitRelay relay = CommitRelay.to(database.port());
    final List<ServerProcess> all;
    private final Map<String, Map<Fate, Integer>> struck = new TreeMap<>();

    FaultyNodes() {
        Path built = Path.of(System.getProperty("test.war"));
        Path war = LockstepArchive.fileWith(built, "dev.lockstep.model", "dev.lockstep.testing");
        BeanDeployment books = new BeanDeployment(BesideArchive.named("books.war").addPackage(Books.class.getPackage())
            .addAsResource(new StringAsset(UNIT), "META-INF/persistence.xml"));
        database.execute(Books.TABLES);
        all = Stream.of("faulty-1", "faulty-2").map(name -> books.into(ServerProcess.named(name).running(war)).on(database)
            .with("LOCKSTEP_PG_PORT", Integer.toString(relay.port()))).toList();
    }

    void start() {
        all.forEach(ServerProcess::launch);
        all.forEach(FaultyNodes::awaitStarted);
    }

    static void awaitStarted(ServerProcess node) {
        node.awaitHealthy(Duration.ofMinutes(5));
        ServedQueue.await(() -> node.http().get(Books.PATH).status() == 200);
    }

    /** Returns a node. The number wraps around, so any value is valid. */
    ServerProcess get(long number) {
        return all.get(Math.floorMod(number, all.size()));
    }

    /** Waits until both pools have noticed their broken connections. */
    void awaitDatabase() {
        all.forEach(node -> ServedQueue.await(() -> node.http().get(Wire.API + "resources/queues/none").status() == 404));
    }

    void awaitIdle(ServerProcess node) {
        ServedQueue.await(() -> node.http().get(RunningCalls.PATH).text().equals("0"));
    }

    /** After a claim without an answer, a node locks its cursors to look for the lease. Meanwhile, pops skip these partitions. */
    void awaitReleases(ServerProcess node) {
        ServedQueue.await(() -> node.http().get(RunningCalls.RELEASES).text().equals("0"));
    }

    void count(String commit, Fate fate) {
        struck.computeIfAbsent(commit, any -> new EnumMap<>(Fate.class)).merge(fate, 1, Integer::sum);
    }

    /** Counts how often each kind of commit got each fate. */
    Map<String, Map<Fate, Integer>> counts() {
        return struck;
    }

    @Override
    public void close() throws IOException {
        try (relay; ServerProcess first = get(0)) {
            get(1).close();
        }
    }
}
