package dev.lockstep.model;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.intake.ConcurrentSenders;
import dev.lockstep.platform.database.PipelineRepository;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.maintenance.Switch;
import dev.lockstep.platform.maintenance.Switches;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.queue.QueueVersionRepository;
import dev.lockstep.step.Json;
import dev.lockstep.step.Lockstep;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.worker.HandlerSqlRepository;
import dev.lockstep.worker.spi.HandlerRegistration;
import dev.lockstep.worker.spi.HandlerResult;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Pushes from a transactional handler while other senders seem to wait for the queue. On a work queue that takes a detour. */
@ApplicationScoped
public class CrowdedSender {
    @Inject
    private ConcurrentSenders crowds;
    @Inject
    private Lockstep lockstep;
    @Inject
    private QueueVersionRepository versions;
    @Inject
    private HandlerSqlRepository repository;
    @Inject
    private Transactions transactions;
    @Inject
    private Switches switches;

    /** Returns when the handler's commit has. */
    boolean push(String queue, JsonNode items) throws ReflectiveOperationException, InterruptedException {
        if (switches.isOn(Switch.RECORD_STEPS)) {
            switches.set(Map.of(Switch.RECORD_STEPS, false));
        }
        PipelineRepository sql = repository;
        transactions.call(() -> sql.runAlone(pipeline -> {
            versions.renew(pipeline, Caller.DEFAULT_TENANT, queue);
            return true;
        }));
        lockstep.apply(new Step().push(queue + "-relay", 1));
        CountDownLatch called = new CountDownLatch(1);
        twice("join", queue);
        HandlerRegistration handler = HandlerRegistration.start(CrowdedSender.class, Map.of("queue", queue + "-relay"), (any, context) -> {
            items.forEach(item -> context.push(push(item)));
            called.countDown();
            return HandlerResult.completed();
        });
        try (handler) {
            return called.await(30, TimeUnit.SECONDS);
        } finally {
            twice("leave", queue);
        }
    }

    private void twice(String name, String queue) throws ReflectiveOperationException {
        Method method = ConcurrentSenders.class.getDeclaredMethod(name, String.class);
        method.setAccessible(true);
        method.invoke(crowds, queue);
        method.invoke(crowds, queue);
    }

    private static Push push(JsonNode item) {
        Push push = Push.to(item.get("queue").asText(), new Json(item.get("payload").toString()))
            .partition(item.path("partition").asText(Push.DEFAULT_PARTITION)).transactionId(item.get("transactionId").asText())
            .priority(item.path("priority").asInt(Push.DEFAULT_PRIORITY))
            .delay(Duration.ofMillis(item.path("delayMs").asLong()));
        for (Map.Entry<String, JsonNode> header : item.get("headers").properties()) {
            push = push.header(header.getKey(), header.getValue().asText());
        }
        return item.hasNonNull("ttlMs") ? push.ttl(Duration.ofMillis(item.get("ttlMs").asLong())) : push;
    }
}
