package dev.lockstep.jms.crowd;

import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;

/** Lets the calls of {@link CrowdBean} go on, and tells how many have come to the gate. */
@WebServlet("/*")
public class CrowdServlet extends HttpServlet {
    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        switch (request.getPathInfo()) {
            case "/open" -> CrowdBean.GATE.complete(true);
            case "/end" -> CrowdBean.END.complete(true);
            default -> response.getWriter().print(CrowdBean.HELD);
        }
    }
}
