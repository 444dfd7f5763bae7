package dev.lockstep.client.internal.consumer;

import dev.lockstep.client.internal.FailedCalls.NoTokenException;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Lets one ack wait for the supplier of tokens, unless the renewals of its lease show that the supplier works on other threads. */
@NullMarked
final class TokenWait {
    /** An ack always outlasts this many failures of the supplier, which take about a second and a half. */
    private static final int BRIEF_FAILURES = 4;

    private final ConsumerContext context;
    private final Lease lease;
    private int failuresInARow;
    private long lastBriefFailureAt;
    private @Nullable Exception shown;

    TokenWait(ConsumerContext context, Lease lease) {
        this.context = context;
        this.lease = lease;
    }

    /** Makes one attempt. The consumer shows a failure of the supplier until an attempt gets a token. */
    <T> T attempt(Supplier<T> call) {
        // read first, so that a supplier which has just recovered gets another try on this thread
        boolean worksElsewhere = failuresInARow >= BRIEF_FAILURES && lease.hadTokenSince(lastBriefFailureAt);
        try {
            T response = call.get();
            noteToken();
            return response;
        } catch (NoTokenException missing) {
            noteMissing(missing);
            throw worksElsewhere ? missing.onlyOnThisThread() : missing;
        } catch (RuntimeException e) {
            noteToken();
            throw e;
        }
    }

    /** An application that shuts down may have closed its source of tokens. */
    boolean isEndedByStop() {
        return failuresInARow > BRIEF_FAILURES && context.isClosing();
    }

    private void noteMissing(NoTokenException missing) {
        shown = missing.ofSupplier;
        context.noteFailure(missing, ++failuresInARow);
        if (failuresInARow == BRIEF_FAILURES) {
            lastBriefFailureAt = context.now();
        }
        if (failuresInARow >= BRIEF_FAILURES) {
            lease.requestRenewal();
        }
    }

    private void noteToken() {
        if (failuresInARow > 0) {
            failuresInARow = 0;
            context.failure().compareAndSet(shown, null);
        }
    }
}
