package dev.lockstep.jms.stock;

import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/** Sends an array as an {@code ObjectMessage}, or tells what has arrived. */
@WebServlet("/*")
public class StockServlet extends HttpServlet {
    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        if (request.getParameter("bytes") == null) {
            response.getWriter().print(PlainBean.received);
            return;
        }
        try (JMSContext jms = InitialContext.<ConnectionFactory>doLookup("java:app/factory").createContext()) {
            byte[] body = new byte[Integer.parseInt(request.getParameter("bytes"))];
            jms.createProducer().send(jms.createQueue(request.getPathInfo().substring(1)), jms.createObjectMessage(body));
        } catch (NamingException e) {
            throw new IOException(e);
        }
    }
}
