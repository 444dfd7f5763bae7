package dev.lockstep.model.books;

import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;

/** Shows a balance as the application sees it, and starts and stops the handlers. */
@WebServlet("/*")
public class BooksServlet extends HttpServlet {
    @Inject
    private Books books;
    @Inject
    private Bookkeepers handlers;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        String account = request.getParameter("account");
        if (account != null) {
            response.getWriter().print(books.balance(account) + (books.isCached(account) ? " cached" : ""));
        }
    }

    @Override
    protected void doPost(HttpServletRequest request, HttpServletResponse response) {
        Class<?> handler = request.getParameter("queue").equals("HANDLER") ? Bookkeepers.Handler.class : Bookkeepers.Lists.class;
        if (Boolean.parseBoolean(request.getParameter("runs"))) {
            handlers.start(handler);
        } else {
            handlers.stop(handler);
        }
    }
}
