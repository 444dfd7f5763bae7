package dev.lockstep.transaction;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.lockstep.pop.UndeliverablePops.WithMessages;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The response about several steps, in their order. */
@NullMarked
record StepBatchResponse(List<Entry> steps) implements WithMessages {
    static final Entry SEND_ALONE = new SendAlone(true);

    /** What has become of one step. */
    sealed interface Entry {
    }

    /** The step was committed or refused. */
    record Decided(@JsonValue StepResponse response) implements Entry {
    }

    /** This request has not applied the step. A request of its own will, or will tell why not. */
    record SendAlone(boolean sendAlone) implements Entry {
    }

    Stream<StepResponse> decided() {
        return steps.stream().filter(Decided.class::isInstance).map(entry -> ((Decided) entry).response());
    }

    @Override
    public Runnable release() {
        return () -> decided().forEach(step -> step.release().run());
    }

    @Override
    public IntStream popSizes() {
        return decided().flatMapToInt(StepResponse::popSizes);
    }
}
