package dev.lockstep.platform.job;

import dev.lockstep.testing.BackgroundJobs;
import jakarta.inject.Inject;
import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Objects;

/** The server's side of {@link BackgroundJobs}. Only the archives of tests contain it. */
@WebServlet(BackgroundJobs.PATH)
public class JobControlServlet extends HttpServlet {
    @Inject
    private JobLoops loops;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        response.getWriter().print(String.join(",", loops.byName().keySet()));
    }

    @Override
    protected void doPost(HttpServletRequest request, HttpServletResponse response) throws ServletException {
        try {
            for (String name : request.getParameter("jobs").split(",")) {
                JobLoop loop = Objects.requireNonNull(loops.byName().get(name), "there is no job " + name);
                switch (request.getParameter("action")) {
                    case "pause" -> loop.pause();
                    case "resume" -> loop.resume();
                    case "run" -> loop.runAndWait();
                    default -> throw new IllegalArgumentException(request.getQueryString());
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ServletException(e);
        }
    }
}
