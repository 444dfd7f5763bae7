package dev.lockstep.model;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.model.History.Consumers;
import dev.lockstep.spring.Application;
import dev.lockstep.spring.LockstepListeners;
import dev.lockstep.testing.ServerProcess;
import dev.lockstep.testing.TestDatabase;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.context.ConfigurableApplicationContext;

/** Histories on two nodes whose commits are slow or lost. They run one at a time, because an outage would hit them all. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class FaultyHistories {
    private final List<Long> seeds;
    private final int rounds;
    private FaultyNodes nodes;

    /** @param rounds of each {@link BooksHistory} */
    FaultyHistories(int usualSeeds, int rounds) {
        long first = Long.getLong("model.seed", 1);
        int count = Integer.getInteger("model.seeds", Long.getLong("model.seed") == null ? usualSeeds : 1);
        seeds = LongStream.range(first, first + count).boxed().toList();
        this.rounds = rounds;
    }

    @BeforeAll
    void start() {
        nodes = new FaultyNodes();
        nodes.start();
    }

    @AfterAll
    void stop() throws IOException {
        nodes.close();
    }

    @AfterEach
    void showMishaps() {
        nodes.counts().forEach((commit, fates) -> System.out.println(commit + " " + fates));
        nodes.counts().clear();
    }

    @Order(1)
    @ParameterizedTest
    @EnumSource(names = {"POPS", "TRANSACTIONAL", "REGULAR"})
    void theNodesAgreeWithTheModel(Consumers consumers) throws SQLException {
        List<String> failures = new ArrayList<>();
        for (long seed : seeds) {
            Histories.failure(seed, consumers, queue -> new FaultyWire(nodes, seed)).ifPresent(failure -> {
                System.out.println(failure);
                failures.add(failure);
            });
        }
        assertTrue(failures.isEmpty(), () -> failures.size() + " histories disagree, and the output has them all: " + failures.get(0));
        assertFalse(nodes.counts().isEmpty(), "the relay has recognized no commit");
    }

    @Order(2)
    @Test
    void eachJobIsBookedOnce() {
        withSpring(listeners -> seeds.forEach(seed -> new BooksHistory(nodes, listeners, seed).run(rounds)));
    }

    @Order(4)
    @Test
    void aNodeIsKilledDuringACommit() {
        withSpring(listeners -> new BooksHistory(nodes, listeners, seeds.get(0)).stopNode(ServerProcess::kill9));
    }

    void stopAndRestartNode() {
        withSpring(listeners -> new BooksHistory(nodes, listeners, -seeds.get(0)).stopNode(ServerProcess::stop));
        nodes.get(1).launch();
        FaultyNodes.awaitStarted(nodes.get(1));
    }

    /** The application calls the first node, and commits through the relay. */
    private void withSpring(Consumer<LockstepListeners> code) {
        TestDatabase relayed = TestDatabase.at("jdbc:postgresql://localhost:%d/%s?password=%s".formatted(nodes.relay.port(),
            nodes.database.name(), URLEncoder.encode(nodes.database.password(), StandardCharsets.UTF_8)));
        try (ConfigurableApplicationContext spring = new Application("http://localhost:" + nodes.get(0).httpPort(), relayed)
                .start(SpringBooks.class)) {
            code.accept(spring.getBean(LockstepListeners.class));
        }
    }
}
