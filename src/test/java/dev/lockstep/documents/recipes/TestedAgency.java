package dev.lockstep.documents.recipes;

import dev.lockstep.step.Lockstep;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.step.StepRefusedException;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** Keeps a list of what it has done in a queue. The response to each call is lost, so that the handler has to repeat it. */
@ApplicationScoped
public class TestedAgency implements Agency {
    @Inject
    private Lockstep lockstep;

    @Override
    public boolean book(String service, String trip) {
        once("book " + service, trip);
        return !trip.contains("no-" + service);
    }

    @Override
    public void cancel(String service, String trip) {
        once("cancel " + service, trip);
    }

    private void once(String work, String trip) {
        try {
            lockstep.apply(new Step().push(Push.to("agency", work).partition(trip).transactionId(work)));
        } catch (StepRefusedException repeated) {
            return;
        }
        throw new IllegalStateException("the response was lost");
    }
}
