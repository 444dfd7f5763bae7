package dev.lockstep.spring.internal.jms;

import dev.lockstep.queues.Queues;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.step.StepResult;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** What JMS sessions call instead of a server if Lockstep is not enabled. It takes their sends, and refuses everything else. */
@NullMarked
final class RecordedQueues {
    private RecordedQueues() {
    }

    static Queues into(Consumer<List<Push>> recorder) {
        return (Queues) Proxy.newProxyInstance(Queues.class.getClassLoader(), new Class<?>[] {Queues.class},
            (self, method, arguments) -> switch (method.getName()) {
                case "open" -> new Queues.Opened(false, false);
                case "exists" -> true;
                case "commit" -> commit((Step) arguments[0], recorder);
                default -> throw needsServer();
            });
    }

    private static StepResult commit(Step step, Consumer<List<Push>> recorder) {
        if (!step.keys().isEmpty()) {
            throw needsServer();
        }
        recorder.accept(step.operations().stream().map(Push.class::cast).toList());
        return new StepResult(List.of(), List.of(), List.of(), List.of());
    }

    private static IllegalStateException needsServer() {
        return new IllegalStateException("Lockstep is not enabled, so JMS sends are only recorded, and nothing can be received");
    }
}
