package dev.lockstep.intake;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.platform.database.EntitySchema;
import dev.lockstep.step.Ack;
import dev.lockstep.step.Expiry;
import dev.lockstep.step.KeyOperation;
import dev.lockstep.step.Position;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.step.Timer;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.StepRequest;
import dev.lockstep.testing.TestQueue;
import dev.lockstep.worker.spi.HandlerRegistration;
import dev.lockstep.worker.spi.HandlerResult;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * A step is written through JPA, with the exceptions that architecture.md lists. {@link MarkingInspector} marks what JPA sends, and
 * triggers on all tables record the statement of each write.
 */
@ArquillianTest
class WrittenByJpaIT extends AbstractDetourIT {
    private static final String LOCK_OF_KEY = "insert kv without a value";
    private static final String LOCK_OF_GROUP = "insert consumer_group";
    private static final String LOCK_OF_QUEUE = "insert queue";
    private static final String LOCK_OF_PARTITION = "insert partition";
    private static final String ORDERED_CLAIM = "update cursor";

    private static final String UNIT = "WEB-INF/classes/META-INF/persistence.xml";

    /** Leaves out what the schema's own triggers write. */
    private static final String RECORDER = """
        create table public.written (id serial, tx bigint, what text, content text, statement text);
        create function public.record_write() returns trigger language plpgsql as $$
        begin
            insert into public.written (tx, what, content, statement)
            select txid_current(),
                lower(tg_op) || ' ' || tg_table_name || case when to_jsonb(new) -> 'value' = 'null' then ' without a value' else '' end,
                new::text, current_query()
            where pg_trigger_depth() = 1;
            return null;
        end $$""";

    private static final String WRITES_OF_STEP = """
        select distinct what from public.written
        where tx = (select tx from public.written where strpos(content, ?) > 0 order by id limit 1) and (strpos(statement, ?) > 0) = ?""";

    /** Each step pushes a new one, by which its transaction is found. */
    private String payload = Broker.unique("payload");

    @Deployment
    static WebArchive war() throws IOException {
        WebArchive war = LockstepArchive.with(MarkingInspector.class);
        try (InputStream unit = war.delete(UNIT).getAsset().openStream()) {
            return war.add(new StringAsset(new String(unit.readAllBytes(), StandardCharsets.UTF_8)
                .replace(EntitySchema.class.getName(), MarkingInspector.class.getName())), UNIT);
        }
    }

    @BeforeEach
    void recordWrites() {
        database.execute(RECORDER);
        onEachTable("create trigger recorded after insert or update or delete on %s for each row execute function public.record_write()");
    }

    @AfterEach
    void stopRecording() {
        onEachTable("drop trigger if exists recorded on %s");
        database.execute("drop function public.record_write; drop table public.written");
    }

    /** Locks one table at a time, so it cannot deadlock with the server's jobs. */
    private void onEachTable(String command) {
        database.execute("""
            do $$
            declare one regclass;
            begin
                for one in select oid from pg_class where relnamespace = 'lockstep'::regnamespace and relkind = 'r' loop
                    execute format('%s', one);
                    commit;
                end loop;
            end $$""".formatted(command));
    }

    @Test
    void overHttp() throws Exception {
        String out = known().name();
        Broker broker = Broker.ofTestServer();

        broker.commit(new StepRequest().ack(leased(true)).ack(leased(false)).push(out, null, null, payload).put("jpa", out, 1)
            .timer(out, "timer", 3_600_000).position(out, "readers", Push.DEFAULT_PARTITION, 0));
        assertWrites(Set.of(LOCK_OF_KEY, LOCK_OF_GROUP),
            "update cursor", "delete open_message", "insert message", "update kv", "insert timer", "insert cursor");

        broker.commit(new StepRequest().push(out, null, null, payload));
        assertWrites(Set.of(), "insert message");

        broker.commit(new StepRequest().push(Broker.unique("new"), null, null, payload));
        assertWrites(Set.of(LOCK_OF_QUEUE, LOCK_OF_PARTITION), "insert message");
    }

    @Test
    void fromAJavaCaller() throws Exception {
        TestQueue out = known();

        commit(allButAcks(out).ack(ack(leased(true))).ack(ack(leased(false))));
        assertWrites(Set.of(LOCK_OF_KEY, LOCK_OF_GROUP),
            "update cursor", "delete open_message", "insert message", "update kv", "insert timer", "insert cursor");

        commit(push(out));
        assertWrites(Set.of(), "insert message");

        commit(push(crowded("ordered", false)));
        assertWrites(Set.of(), "insert intake");
    }

    @Test
    void fromAHandlerOfAWorkQueue() throws Exception {
        handle(false, push(known()), HandlerResult.completed());
        assertWrites(Set.of(), "delete open_message", "insert message");

        handle(false, push(crowded("ordered", false)), HandlerResult.archived());
        assertWrites(Set.of(), "delete open_message", "insert intake", "insert message_archive");

        handle(false, allButAcks(known()), HandlerResult.archived());
        assertWrites(Set.of(LOCK_OF_KEY, LOCK_OF_GROUP),
            "delete open_message", "insert message", "update kv", "insert timer", "insert cursor", "insert message_archive");
    }

    @Test
    void fromAHandlerOfAnOrderedPartition() throws Exception {
        handle(true, push(known()), HandlerResult.archived());
        assertWrites(Set.of(ORDERED_CLAIM), "insert message", "insert message_archive");

        handle(true, allButAcks(known()), HandlerResult.completed());
        assertWrites(Set.of(ORDERED_CLAIM, LOCK_OF_KEY, LOCK_OF_GROUP), "insert message", "update kv", "insert timer", "insert cursor");
    }

    private Step push(TestQueue out) {
        return new Step().push(out.name(), payload);
    }

    private Step allButAcks(TestQueue out) {
        return push(out).key(KeyOperation.put("jpa", out.name(), 1, Expiry.NEVER))
            .timer(Timer.schedule(out.name(), "timer", Duration.ofHours(1), "timer", 1))
            .position(Position.at(out.name(), "readers", Push.DEFAULT_PARTITION, 0));
    }

    private static JsonNode leased(boolean isOrdered) {
        TestQueue source = new TestQueue("ordered", isOrdered);
        source.push(1);
        return source.one();
    }

    private static Ack ack(JsonNode message) {
        return Ack.of(message.get("transactionId").asText(), message.get("partitionId").asLong(), message.get("consumerGroup").asText(),
            message.get("leaseId").asText());
    }

    private void handle(boolean isOrdered, Step step, HandlerResult result) {
        TestQueue source = new TestQueue("ordered", isOrdered);
        source.push(1);
        HandlerRegistration handler = HandlerRegistration.start(getClass(), Map.of("queue", source.name()), (message, context) -> {
            context.add(step);
            return context.attempt() == 1 ? result : HandlerResult.deadLetter("the step has failed before");
        });
        try (handler) {
            await().until(() -> source.depth(Ack.QUEUE_MODE) == 0);
        }
    }

    private void assertWrites(Set<String> withoutJpa, String... byJpa) {
        assertEquals(withoutJpa, Set.copyOf(database.texts(WRITES_OF_STEP, payload, MarkingInspector.MARK, false)), "written without JPA");
        List<String> marked = database.texts(WRITES_OF_STEP, payload, MarkingInspector.MARK, true);
        assertTrue(marked.containsAll(List.of(byJpa)), "written by JPA: " + marked);
        payload = Broker.unique("payload");
    }
}
