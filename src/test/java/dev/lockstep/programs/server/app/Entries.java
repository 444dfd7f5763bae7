package dev.lockstep.programs.server.app;

import dev.lockstep.worker.spi.HandlerContext;
import dev.lockstep.worker.spi.HandlerDeployment;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.MessageHandler;
import dev.lockstep.worker.spi.Mode;
import dev.lockstep.worker.spi.QueueHandler;
import dev.lockstep.worker.spi.Retry;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The servlet and the handlers that run programs. An order is the name of a program, a colon, and its text. */
@ApplicationScoped
public class Entries extends HandlerDeployment {
    private static final Map<String, Books> BOOKS = new ConcurrentHashMap<>();

    /** Ignores an order that is delivered again. */
    static void run(Container container, Entry entry, String order, HandlerContext context) {
        String[] parts = order.split(":", 2);
        Books books = new Books(parts[0]);
        if (BOOKS.putIfAbsent(parts[0], books) == null) {
            new Interpreter(container, entry, books, context).run(Statement.parse(parts[1]));
        }
    }

    @WebServlet("/")
    public static class Servlet extends HttpServlet {
        @Inject
        private Container container;

        @Override
        protected void doPost(HttpServletRequest request, HttpServletResponse response) {
            try {
                run(container, Entry.SERVLET, request.getParameter("order"), null);
            } catch (Planned planned) {
                // the books have it
            }
        }

        /** The reports of the programs that have begun, and whose name has this prefix. */
        @Override
        protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
            for (Map.Entry<String, Books> books : BOOKS.entrySet()) {
                if (books.getKey().startsWith(request.getParameter("prefix"))) {
                    response.getWriter().print(books.getValue().report());
                }
            }
        }

        @Override
        protected void doDelete(HttpServletRequest request, HttpServletResponse response) throws ServletException {
            try {
                while (!Interpreter.LEAKED.isEmpty()) {
                    Interpreter.LEAKED.remove().close();
                }
            } catch (SQLException e) {
                throw new ServletException(e);
            }
        }
    }

    public abstract static class Handling implements MessageHandler<String> {
        @Inject
        private Container container;

        protected abstract Entry entry();

        @Override
        public HandlerResult onMessage(String order, HandlerContext context) {
            run(container, entry(), order, context);
            return HandlerResult.completed();
        }
    }

    @ApplicationScoped
    @QueueHandler(queue = Entry.OF_HANDLER, retry = @Retry(delayMillis = 1))
    public static class Handler extends Handling {
        @Override
        protected Entry entry() {
            return Entry.HANDLER;
        }
    }

    @ApplicationScoped
    @QueueHandler(queue = Entry.OF_BRIEF_HANDLER, timeoutSeconds = 1, retry = @Retry(delayMillis = 1))
    public static class BriefHandler extends Handling {
        @Override
        protected Entry entry() {
            return Entry.BRIEF_HANDLER;
        }
    }

    @ApplicationScoped
    @QueueHandler(queue = Entry.OF_REGULAR_HANDLER, mode = Mode.REGULAR, retry = @Retry(delayMillis = 1))
    public static class RegularHandler extends Handling {
        @Override
        protected Entry entry() {
            return Entry.REGULAR_HANDLER;
        }
    }
}
