package dev.lockstep.bench;

import dev.lockstep.jms.LockstepConnectionFactory;
import dev.lockstep.step.Json;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import java.util.function.IntConsumer;
import org.jspecify.annotations.NullMarked;

/** Plain jobs on one ordered partition, for a remote listener of Jakarta Messaging. */
@NullMarked
final class JmsPlainJobs extends ClientPlainJobs {
    static final Side AUTO = bench -> new JmsPlainJobs(bench, JMSContext.AUTO_ACKNOWLEDGE);
    static final Side DUPS_OK = bench -> new JmsPlainJobs(bench, JMSContext.DUPS_OK_ACKNOWLEDGE);

    private final int mode;

    private JmsPlainJobs(Bench bench, int mode) {
        super(bench, true);
        this.mode = mode;
    }

    @Override
    public AutoCloseable start(IntConsumer job) {
        JMSContext jms = new LockstepConnectionFactory(client).createContext(mode);
        jms.createConsumer(jms.createQueue(queue)).setMessageListener(message -> {
            try {
                job.accept(new Json(message.getBody(String.class)).as(Job.class).number());
            } catch (JMSException e) {
                throw new IllegalStateException(e);
            }
        });
        return jms;
    }
}
