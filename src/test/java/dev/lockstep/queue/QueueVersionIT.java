package dev.lockstep.queue;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.testing.Broker;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.TestDatabase;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When a table is rewritten or moved, the row of another queue can take the place and the writer that a node remembers. */
@ArquillianTest
@RunAsClient
class QueueVersionIT {
    private final TestDatabase database = TestDatabase.ofTestServer();
    private final Broker broker = Broker.ofTestServer();

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @ParameterizedTest
    @ValueSource(strings = {"append_message(q.id, v.ctid, v.xmin, 'p', 1, null, '1', 1, null, null, null, null, null, null)",
        "take_next_message(q.id, v.ctid, v.xmin, p.id, '__QUEUE_MODE__', null)"})
    void theFunctionsOfHandlersActOnlyOnTheVersionOfTheirOwnQueue(String function) {
        String queue = Broker.unique("own");
        String other = Broker.unique("other");
        broker.push(other, "p", null, 0);
        broker.push(queue, "p", null, 0);
        broker.push(queue, "p", null, 1);
        broker.pop(queue, "batch=1&autoAck=true");
        String call = """
            select count(f.message_offset)
            from (select id from lockstep.queue where name = ? offset 0) q join lockstep.partition p on p.queue_id = q.id
            cross join (select ctid, xmin from lockstep.queue where name = ? offset 0) v cross join lockstep.%s f""".formatted(function);

        assertEquals(0, database.number(call, queue, other));
        assertEquals(1, database.number(call, queue, queue));
    }
}
