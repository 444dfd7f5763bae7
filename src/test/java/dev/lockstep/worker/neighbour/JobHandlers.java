package dev.lockstep.worker.neighbour;

import dev.lockstep.step.Expiry;
import dev.lockstep.step.Lockstep;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.worker.spi.FailureClassifier;
import dev.lockstep.worker.spi.HandlerContext;
import dev.lockstep.worker.spi.HandlerDeployment;
import dev.lockstep.worker.spi.HandlerRegistration;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.ListHandler;
import dev.lockstep.worker.spi.MessageHandler;
import dev.lockstep.worker.spi.Mode;
import dev.lockstep.worker.spi.QueueDefinition;
import dev.lockstep.worker.spi.QueueHandler;
import dev.lockstep.worker.spi.Retry;
import dev.lockstep.worker.spi.WorkerEvent;
import jakarta.ejb.EJB;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.BeforeDestroyed;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;

/** The handlers of the application, with an observer, a classifier and a selector that leak a transaction if the job says so. */
@ApplicationScoped
public class JobHandlers extends HandlerDeployment {
    @Inject
    private Jobs jobs;
    @EJB(lookup = Lockstep.JNDI_NAME)
    private Lockstep lockstep;
    private HandlerRegistration selecting;

    public abstract static class Base implements MessageHandler<String>, FailureClassifier {
        @Inject
        private JobHandlers all;
        @Inject
        private Jobs jobs;

        @Override
        public HandlerResult onMessage(String text, HandlerContext context) throws InterruptedException {
            return all.handle(Job.of(text), context);
        }

        @Override
        public boolean isRetryable(Throwable failure) {
            if (String.valueOf(failure.getMessage()).contains("leak:classifier")) {
                jobs.leak(Job.of(failure.getMessage()));
            }
            return true;
        }
    }

    @ApplicationScoped
    @QueueHandler(queue = "neighbour-regular", mode = Mode.REGULAR, retry = @Retry(delayMillis = 0))
    public static class Regular extends Base {
    }

    @ApplicationScoped
    @QueueHandler(queue = "neighbour-plain", retry = @Retry(delayMillis = 0))
    public static class Plain extends Base {
    }

    @ApplicationScoped
    @QueueHandler(queue = "neighbour-timed", timeoutSeconds = 3, concurrency = 4, retry = @Retry(delayMillis = 0))
    public static class Timed extends Base {
    }

    @ApplicationScoped
    @QueueDefinition(name = "neighbour-unordered", options = "ordered=false")
    @QueueHandler(queue = "neighbour-unordered", timeoutSeconds = 3, retry = @Retry(delayMillis = 0))
    public static class Unordered extends Base {
    }

    @ApplicationScoped
    @QueueHandler(queue = "neighbour-lists", timeoutSeconds = 3, messagesPerTransaction = 4, retry = @Retry(delayMillis = 0))
    public static class Lists implements ListHandler<String> {
        @Inject
        private JobHandlers all;

        @Override
        public HandlerResult onMessages(List<String> texts, HandlerContext context) throws InterruptedException {
            for (String text : texts) {
                all.handle(Job.of(text), context);
            }
            return HandlerResult.completed();
        }
    }

    void register(@Observes @Initialized(ApplicationScoped.class) Object started) {
        selecting = HandlerRegistration.start(JobHandlers.class, Map.of("queue", "neighbour-selected", "mode", Mode.REGULAR),
            new HandlerRegistration.Selecting(head -> {
                jobs.leak(Job.of(head.partition()));
                return true;
            }, (message, context) -> handle(Job.of(message.as(String.class)), context)));
    }

    void unregister(@Observes @BeforeDestroyed(ApplicationScoped.class) Object stopping) {
        selecting.close();
    }

    HandlerResult handle(Job job, HandlerContext context) throws InterruptedException {
        jobs.run(job, context.attempt(), text -> context.push(Push.to(job.id(), text)), word -> {
            switch (word) {
                case "once" -> context.add(new Step().once("neighbour", job.id(), Expiry.NEVER));
                case "key" -> context.put("neighbour", job.id(), 1);
                case "apply" -> lockstep.apply(new Step().push(job.id(), "first"));
                case "stepAtCommit" -> lockstep.applyAtCommit(new Step().push(job.id(), "early"));
                case "stepAtFlush" -> jobs.change(job, () -> lockstep.applyAtCommit(new Step().push(job.id(), "second")));
                default -> {
                    // for the observer or the classifier
                }
            }
        });
        return HandlerResult.completed();
    }

    void observe(@Observes WorkerEvent event) {
        Job job = Job.of(event.message().as(String.class));
        if (job.words().contains("leak:" + event.kind())) {
            jobs.leak(job);
        }
        if (job.words().contains("context:" + event.kind())) {
            job.notes().add("event " + Visit.describeContext());
        }
        if (event.kind() != WorkerEvent.Kind.STARTED) {
            Job.of(job.id() + "-events").notes().add(event.kind().name() + event.attempt());
        }
        if (event.kind() == WorkerEvent.Kind.FAILED) {
            Job.of(job.id() + "-errors").notes().add(event.detail());
        }
    }
}
