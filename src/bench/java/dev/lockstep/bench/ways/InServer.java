package dev.lockstep.bench.ways;

import dev.lockstep.step.Lockstep;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.worker.spi.HandlerContext;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.MessageHandler;
import dev.lockstep.worker.spi.Mode;
import dev.lockstep.worker.spi.QueueHandler;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.NullMarked;

/** The application with the ways to send and to consume that run in the server. */
@NullMarked
public final class InServer {
    private InServer() {
    }

    /** Pushes the request's body again and again, so that the request itself costs little. Answers how often. */
    @WebServlet("/push")
    public static class Pushes extends HttpServlet {
        private static final long NANOS = 40_000_000;

        @Inject
        private Lockstep lockstep;

        @Override
        protected void doPost(HttpServletRequest request, HttpServletResponse response) throws IOException {
            String payload = new String(request.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            int pushed = 0;
            for (long start = System.nanoTime(); System.nanoTime() - start < NANOS; pushed++) {
                lockstep.apply(new Step().push(Push.to(request.getParameter("queue"), payload)));
            }
            byte[] answer = Integer.toString(pushed).getBytes(StandardCharsets.UTF_8);
            response.setContentLength(answer.length);
            response.getOutputStream().write(answer);
        }
    }

    public abstract static class Handler implements MessageHandler<String> {
        @Override
        public HandlerResult onMessage(String payload, HandlerContext context) {
            return HandlerResult.completed();
        }
    }

    @ApplicationScoped
    @QueueHandler(queue = "handler-work_1", mode = Mode.REGULAR)
    public static class RegularWork1 extends Handler {
    }

    @ApplicationScoped
    @QueueHandler(queue = "handler-work_16", mode = Mode.REGULAR, concurrency = 16)
    public static class RegularWork16 extends Handler {
    }

    @ApplicationScoped
    @QueueHandler(queue = "handler-partition_1", mode = Mode.REGULAR)
    public static class RegularPartition1 extends Handler {
    }

    @ApplicationScoped
    @QueueHandler(queue = "handler-transactional-work_1")
    public static class TransactionalWork1 extends Handler {
    }

    @ApplicationScoped
    @QueueHandler(queue = "handler-transactional-work_16", concurrency = 16)
    public static class TransactionalWork16 extends Handler {
    }

    @ApplicationScoped
    @QueueHandler(queue = "handler-transactional-partition_1")
    public static class TransactionalPartition1 extends Handler {
    }
}
