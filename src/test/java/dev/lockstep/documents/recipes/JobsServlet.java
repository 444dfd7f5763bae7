package dev.lockstep.documents.recipes;

import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;

/** The web requests that start and cancel exports, and rename products. */
@WebServlet("/jobs/*")
public class JobsServlet extends HttpServlet {
    @Inject
    private Exports exports;
    @Inject
    private Products products;

    @Override
    protected void doPost(HttpServletRequest request, HttpServletResponse response) throws IOException {
        String id = request.getParameter("id");
        switch (request.getPathInfo()) {
            case "/start" -> exports.start(new Exports.Export(id, Integer.parseInt(request.getParameter("pages"))));
            case "/cancel" -> response.getWriter().print(exports.cancel(id));
            case "/rename" -> products.rename(id, request.getParameter("name"));
            default -> response.sendError(HttpServletResponse.SC_NOT_FOUND);
        }
    }
}
