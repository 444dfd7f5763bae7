package programs;

import jakarta.annotation.Resource;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.DataSource;

/** Uses the client that its WAR bundles, with the classes of the API that the server provides. */
@WebServlet("/numbers")
public class ClientServlet extends HttpServlet {
    private final Map<String, ClientForwarder> forwarders = new ConcurrentHashMap<>();

    @Resource(lookup = "java:/jdbc/lockstep")
    private DataSource database;

    @Override
    protected void doPost(HttpServletRequest request, HttpServletResponse response) {
        forwarders.computeIfAbsent(request.getParameter("result"),
                result -> new ClientForwarder(Numbers.client("http://localhost:" + request.getLocalPort()), database, result))
            .send(Integer.parseInt(request.getParameter("number")));
    }

    @Override
    public void destroy() {
        forwarders.values().forEach(ClientForwarder::close);
    }
}
