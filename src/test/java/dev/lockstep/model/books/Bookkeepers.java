package dev.lockstep.model.books;

import dev.lockstep.worker.spi.HandlerContext;
import dev.lockstep.worker.spi.HandlerDeployment;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.ListHandler;
import dev.lockstep.worker.spi.MessageHandler;
import dev.lockstep.worker.spi.QueueHandler;
import dev.lockstep.worker.spi.Retry;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;

/** The handlers, and the timeout of all consumers. */
@ApplicationScoped
public class Bookkeepers extends HandlerDeployment {
    public static final String TIMEOUT_SECONDS = "2";

    @ApplicationScoped
    @QueueHandler(queue = "HANDLER", concurrency = 2, timeout = TIMEOUT_SECONDS + "s",
        retry = @Retry(delayMillis = 20, maxDelayMillis = 200))
    public static class Handler implements MessageHandler<String> {
        @Inject
        private Books books;

        @Override
        public HandlerResult onMessage(String job, HandlerContext context) {
            books.bookAndDebit(job);
            return HandlerResult.completed();
        }
    }

    @ApplicationScoped
    @QueueHandler(queue = "LIST_HANDLER", messagesPerTransaction = 3, timeout = TIMEOUT_SECONDS + "s",
        retry = @Retry(delayMillis = 20, maxDelayMillis = 200))
    public static class Lists implements ListHandler<String> {
        @Inject
        private Books books;

        @Override
        public HandlerResult onMessages(List<String> jobs, HandlerContext context) {
            jobs.forEach(books::book);
            return HandlerResult.completed();
        }
    }
}
