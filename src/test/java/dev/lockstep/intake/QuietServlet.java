package dev.lockstep.intake;

import dev.lockstep.testing.Quiet;
import dev.lockstep.worker.BusyHandlers;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.inject.Inject;
import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;

/** Tells {@link Quiet} whether the handlers and the detours of a queue are at rest. Only the archives of tests contain it. */
@WebServlet(Quiet.PATH)
public class QuietServlet extends HttpServlet {
    @Inject
    private DetourMover detours;
    @Inject
    private BeanManager beans;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException, ServletException {
        String queue = request.getParameter("queue");
        try {
            response.getWriter().print(!BusyHandlers.existFor(queue, beans) && !detours.isBusy(queue));
        } catch (ReflectiveOperationException e) {
            throw new ServletException(e);
        }
    }
}
