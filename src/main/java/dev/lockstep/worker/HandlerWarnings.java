package dev.lockstep.worker;

import dev.lockstep.step.Typos;
import dev.lockstep.worker.spi.DeployedHandler;
import dev.lockstep.worker.spi.ListAdapter;
import dev.lockstep.worker.spi.Mode;
import dev.lockstep.worker.spi.QueueHandler;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Finds the declarations of a handler that are valid, but do not do what its author expects. */
@NullMarked
final class HandlerWarnings {
    private HandlerWarnings() {
    }

    static List<String> of(DeployedHandler handler) {
        List<String> warnings = new ArrayList<>();
        String name = handler.type().getName();
        if (handler.options().messagesPerTransaction() > 1 && !(handler.handler() instanceof ListAdapter)) {
            warnings.add("messagesPerTransaction has no effect on " + name + ", which takes one message in each transaction. The option"
                + " needs a @QueueHandler that implements ListHandler<T>:"
                + " HandlerResult onMessages(List<T> messages, HandlerContext context)");
        }
        if (handler.options().mode() == Mode.REGULAR && commitsAtAnInterrupt(handler.type())) {
            warnings.add("The @Transactional of " + name + " commits at a checked exception, so the interrupt of a timeout or a shutdown"
                + " can commit half of its work. Use @Transactional(rollbackOn = Exception.class)");
        }
        return warnings;
    }

    /** A message-driven bean has no {@link QueueHandler}. The adapter checks its names as Jakarta Messaging spells them. */
    static void checkNames(DeployedHandler handler) {
        if (handler.type().isAnnotationPresent(QueueHandler.class)) {
            Typos.checkName("queue", handler.options().queue());
            Typos.checkName("group", handler.options().group());
        }
        if (handler.schedule() != null) {
            Typos.checkName("schedule", handler.schedule().name());
            Typos.checkName("partition", handler.schedule().partition());
        }
    }

    static boolean commitsAtAnInterrupt(Class<?> type) {
        return Stream.of(type.getMethods()).filter(method -> method.getName().equals("onMessage") && method.getParameterCount() == 2)
            .flatMap(method -> transactionOf(method).or(() -> transactionOf(type)).stream())
            .filter(declared -> declared.value() == TxType.REQUIRED || declared.value() == TxType.REQUIRES_NEW)
            .anyMatch(declared -> !covers(declared.rollbackOn(), Exception.class)
                || covers(declared.dontRollbackOn(), InterruptedException.class));
    }

    /** Also finds the annotation in a stereotype. */
    private static Optional<Transactional> transactionOf(AnnotatedElement element) {
        return Stream.<AnnotatedElement>concat(Stream.of(element), Stream.of(element.getAnnotations()).map(Annotation::annotationType))
            .flatMap(one -> Stream.ofNullable(one.getAnnotation(Transactional.class))).findFirst();
    }

    private static boolean covers(Class<?>[] listed, Class<?> thrown) {
        return Stream.of(listed).anyMatch(one -> one.isAssignableFrom(thrown));
    }
}
