package dev.lockstep.transaction;

import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.step.Bundle;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.step.StepRefusedException;
import dev.lockstep.step.Timer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Refuses a step whose timer waits for a bundle in a queue that does not exist, while the step puts the members elsewhere. The timer would
 * find no member, and report the bundle as done.
 */
@NullMarked
final class MisspeltBundleQueues {
    /** A message that the step pushes, now or by a timer. */
    private record Sent(String queue, Map<String, String> headers) {
    }

    private MisspeltBundleQueues() {
    }

    /** @param missing returns those of some queues that do not exist. It is asked only for a suspicious timer */
    static void refuse(Step step, UnaryOperator<List<String>> missing) {
        for (Timer timer : step.timers()) {
            if (timer instanceof Timer.Schedule waiting && waiting.after() != null) {
                refuse(sentBeside(waiting, step), waiting.after(), missing);
            }
        }
    }

    private static void refuse(List<Sent> sent, Bundle bundle, UnaryOperator<List<String>> missing) {
        Optional<Sent> stray = sent.stream()
            .filter(one -> bundle.name().equals(one.headers().get(Bundle.HEADER)) && !bundle.queues().contains(one.queue())).findFirst();
        List<String> unused = bundle.queues().stream().filter(queue -> sent.stream().noneMatch(one -> one.queue().equals(queue))).toList();
        if (stray.isPresent() && !unused.isEmpty()) {
            missing.apply(unused).stream().findFirst().ifPresent(queue -> {
                throw new StepRefusedException(ErrorCode.BAD_REQUEST.wireName(), "QTIMER after.queues names " + queue + ", which does not"
                    + " exist, but the step puts members of the bundle " + bundle.name() + " into " + stray.get().queue()
                    + ": correct the name, or create that queue first");
            });
        }
    }

    private static List<Sent> sentBeside(Timer.Schedule waiting, Step step) {
        return Stream.concat(step.operations().stream(), step.timers().stream()).<Sent>mapMulti((part, sent) -> {
            if (part instanceof Push push) {
                sent.accept(new Sent(push.queue(), push.headers()));
            } else if (part instanceof Timer.Schedule timer && !timer.equals(waiting)) {
                sent.accept(new Sent(timer.queue(), timer.headers()));
            }
        }).toList();
    }
}
