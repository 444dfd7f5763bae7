package dev.lockstep.model;

import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.lockstep.model.History.Consumers;
import dev.lockstep.spring.Application;
import dev.lockstep.spring.LockstepListeners;
import dev.lockstep.testing.ServerProcess;
import dev.lockstep.testing.TestDatabase;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.context.ConfigurableApplicationContext;

/** Histories on two nodes whose commits are slow or lost. They run one at a time, because an outage would hit them all. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class FaultyHistories {
    private static final long FIRST_SEED = Long.getLong("model.seed", 1);
    /** The seed chooses one. */
    private static final List<Consumers> CONSUMERS = List.of(Consumers.REGULAR, Consumers.POPS, Consumers.TRANSACTIONAL);

    private final int usualSeeds;
    private final int steps;
    private final int passes;
    private FaultyNodes nodes;
    private ConfigurableApplicationContext spring;

    /** @param passes how often a {@link BooksHistory} hits each consumer */
    FaultyHistories(int usualSeeds, int usualSteps, int passes) {
        this.usualSeeds = usualSeeds;
        this.steps = Integer.getInteger("model.steps", usualSteps);
        this.passes = passes;
    }

    @BeforeAll
    void start() {
        nodes = new FaultyNodes();
        nodes.start();
    }

    @AfterAll
    void stop() throws IOException {
        nodes.counts().forEach((commit, fates) -> System.out.println(commit + " " + fates));
        try (FaultyNodes ending = nodes) {
            if (spring != null) {
                spring.close();
            }
        }
    }

    LongStream seeds() {
        int count = Integer.getInteger("model.seeds", Long.getLong("model.seed") == null ? usualSeeds : 1);
        return LongStream.range(FIRST_SEED, FIRST_SEED + count);
    }

    @Order(1)
    @ParameterizedTest
    @MethodSource("seeds")
    void theNodesAgreeWithTheModel(long seed) throws SQLException {
        Consumers consumers = CONSUMERS.get(Math.floorMod(seed, CONSUMERS.size()));
        Histories.failure(seed, steps, consumers, queue -> new FaultyWire(nodes, seed)).ifPresent(Assertions::fail);
        assertFalse(nodes.counts().isEmpty(), "the relay has recognized no commit");
    }

    @Order(2)
    @ParameterizedTest
    @MethodSource("seeds")
    void eachJobIsBookedOnce(long seed) {
        new BooksHistory(nodes, listeners(), seed).run(passes);
    }

    @Order(4)
    @Test
    void aNodeIsKilledDuringACommit() {
        new BooksHistory(nodes, listeners(), FIRST_SEED).stopNode(ServerProcess::kill9);
    }

    void stopAndRestartNode() {
        try {
            new BooksHistory(nodes, listeners(), -FIRST_SEED).stopNode(ServerProcess::stop);
        } finally {
            nodes.get(1).stop();
            nodes.get(1).launch();
            FaultyNodes.awaitStarted(nodes.get(1));
        }
    }

    /** The application calls the first node, and commits through the relay. It starts after the histories that count a node's calls. */
    private LockstepListeners listeners() {
        if (spring == null) {
            TestDatabase relayed = TestDatabase.at("jdbc:postgresql://localhost:%d/%s?password=%s".formatted(nodes.relay.port(),
                nodes.database.name(), URLEncoder.encode(nodes.database.password(), StandardCharsets.UTF_8)));
            spring = new Application("http://localhost:" + nodes.get(0).httpPort(), relayed).start(SpringBooks.class);
        }
        return spring.getBean(LockstepListeners.class);
    }
}
