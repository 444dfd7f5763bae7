package dev.lockstep.client.application;

import dev.lockstep.client.LockstepClient;
import dev.lockstep.step.Step;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.URI;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Pushes with a client in a static field, and answers with the id of the server's process. */
@WebServlet("/push")
public class StaticClientServlet extends HttpServlet {
    private static final long serialVersionUID = 1;
    private static final Map<URI, LockstepClient> CLIENTS = new ConcurrentHashMap<>();

    /** Its constant is on the heap until the application is unloaded. */
    public enum Marker { LOADED }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        CLIENTS.computeIfAbsent(URI.create("http://localhost:" + request.getLocalPort() + request.getParameter("root")),
            LockstepClient::new).apply(new Step().push(request.getParameter("queue"), Marker.LOADED.name()));
        response.getWriter().print(ProcessHandle.current().pid());
    }
}
