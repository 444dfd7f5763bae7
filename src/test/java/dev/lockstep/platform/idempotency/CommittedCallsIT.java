package dev.lockstep.platform.idempotency;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.lockstep.testing.LockstepArchive;
import jakarta.annotation.Resource;
import jakarta.inject.Inject;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/** Calls whose transaction the container rolls back at the last moment: nothing but JTA commits. */
@ArquillianTest
class CommittedCallsIT {
    private static final UUID TENANT = UUID.randomUUID();

    @Inject
    private IdempotentCalls calls;
    @Resource
    private TransactionSynchronizationRegistry transaction;

    /** @param response null if the call is refused */
    private record Call(IdempotencyKey key, String response) implements KeyedCall<String> {
        @Override
        public Object kind() {
            return "";
        }

        @Override
        public Collection<?> conflicts() {
            return List.of();
        }

        @Override
        public Object response(String result) {
            return response;
        }
    }

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with(CommittedCallsIT.class);
    }

    private static IdempotencyKey newKey() {
        return new IdempotencyKey(TENANT, UUID.randomUUID().toString(), UUID.randomUUID(), 200);
    }

    private <T> T failAtTheEnd(T result) {
        transaction.registerInterposedSynchronization(new Synchronization() {
            @Override
            public void beforeCompletion() {
                throw new IllegalStateException("the test fails this transaction");
            }

            @Override
            public void afterCompletion(int status) {
                // nothing to do
            }
        });
        return result;
    }

    @Test
    void aCallThatIsRolledBackKeepsNoResponse() {
        IdempotencyKey key = newKey();

        assertThrows(RuntimeException.class, () -> calls.commit(key, () -> failAtTheEnd("done")));

        assertEquals("again", calls.commit(key, () -> "again"));
        assertThrows(RepeatedCallException.class, () -> calls.commit(key, () -> "once more"));
    }

    @Test
    void aBatchThatIsRolledBackKeepsNoResponse() {
        Call call = new Call(newKey(), "done");

        assertThrows(RuntimeException.class,
            () -> calls.commitTogether(List.of(call), batch -> failAtTheEnd(List.of(Optional.of("done")))));

        assertEquals("again", calls.commit(call, () -> "again"));
    }

    @Test
    void aBatchThatIsRolledBackFails() {
        Call refused = new Call(newKey(), null);

        assertThrows(RuntimeException.class,
            () -> calls.commitTogether(List.of(refused), batch -> failAtTheEnd(List.of(Optional.of("refused")))));

        assertEquals("now", calls.commit(refused.key(), () -> "now"));
    }
}
