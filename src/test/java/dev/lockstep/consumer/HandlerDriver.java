package dev.lockstep.consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.testing.Http;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Handlers in the server, in both modes. */
final class HandlerDriver extends DeployedDriver {
    private static final int PORT = Integer.parseInt(System.getenv("LOCKSTEP_PORT"));

    HandlerDriver() {
        super("handler", Http.to(PORT));
    }

    @Override
    public List<Variant> variants() {
        Variant plain = IN_TRANSACTION.with(Trait.RESULTS, Trait.STOP_SIGNAL);
        Variant lists = plain.with(Trait.PREFETCH, Trait.LISTS);
        Variant regular = Variant.of(Trait.RESULTS, Trait.STOP_SIGNAL, Trait.PREFETCH);
        List<Variant> all = new ArrayList<>(Variant.onBothQueues(regular, regular.with(Trait.MAX_IN_FLIGHT), plain.with(Trait.JPA),
            plain.with(Trait.PREFETCH, Trait.UNUSED_LIST_OPTION), lists, lists.with(Trait.JPA),
            regular.with(Trait.TIMEOUT), plain.with(Trait.PREFETCH, Trait.TIMEOUT), lists.with(Trait.TIMEOUT)));
        all.add(regular.with(Trait.ORDERED, Trait.MESSAGES_PER_ACK));
        return all;
    }

    /** Lists run with JPA on an ordered queue, and with JDBC on a work queue. JPA and maxInFlight need only one kind of queue. */
    @Override
    public boolean isRepetition(Variant variant) {
        boolean isOrdered = variant.has(Trait.ORDERED);
        return variant.has(Trait.LISTS) && !variant.has(Trait.TIMEOUT) && variant.has(Trait.JPA) != isOrdered
            || variant.has(isOrdered ? Trait.MAX_IN_FLIGHT : Trait.JPA);
    }

    @Override
    public AutoCloseable start(Variant variant, Settings settings) {
        run(settings.queue(), settings.concurrency());
        return () -> run(settings.queue(), 0);
    }

    private void run(String queue, int concurrency) {
        Http.Response response = application.put("/consumers/handler?queue=" + queue + "&concurrency=" + concurrency, Map.of());
        assertEquals(200, response.status(), response::text);
    }

    @Override
    public String errorOfNullResult() {
        return "returned null";
    }

    @Override
    public URI server() {
        return URI.create("http://localhost:" + PORT + Http.contextRoot());
    }
}
