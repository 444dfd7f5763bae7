package dev.lockstep.consumer.server;

import dev.lockstep.consumer.job.Journal;
import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;

/** Lets tests use the journal, and start and stop handlers. */
@WebServlet("/*")
public class ContractServlet extends HttpServlet {
    @Inject
    private ContractHandlers handlers;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        response.getWriter().print(Journal.execute(request.getParameter("run"), request.getParameter("command")));
    }

    @Override
    protected void doPut(HttpServletRequest request, HttpServletResponse response) {
        handlers.run(request.getParameter("queue"), Integer.parseInt(request.getParameter("concurrency")));
    }
}
