package dev.lockstep.consumer;

import dev.lockstep.client.Gateway;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The rule of {@link EndingCases} behind a gateway that inspects the calls of a {@link RemoteDriver}. */
public interface GatewayCases extends Cases {
    @Test
    default void aFailureCountsEvenIfItsReportIsRefused() throws IOException {
        try (Gateway gateway = new Gateway()) {
            gateway.refuse(403, body -> body.contains("the bank is down") || body.contains("FinalException"));
            variants().where(variant -> !variant.has(Trait.JMS_CONTAINER)).each(run -> {
                run.through(gateway.client(Duration.ZERO)).startWarm().push("ok", "throw", "error", "final", "ok");

                run.awaitSettledWithin(run.has(Trait.LISTS) ? 3 : 2).assertCommitted("0@1", "4@1");
                run.assertDead(Map.of(1, "refused with HTTP 403", 2, "an error", 3, "refused with HTTP 403"));
            });
        }
    }
}
