package dev.lockstep.jms;

import jakarta.annotation.Resource;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConnectionFactoryDefinition;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSDestinationDefinition;
import jakarta.jms.Queue;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.UserTransaction;
import java.io.IOException;
import java.util.List;
import javax.naming.InitialContext;

/** Sends through each factory that it declares, and rolls back. Answers with the names of its queues. */
@WebServlet("/*")
@JMSConnectionFactoryDefinition(name = "java:app/joining", maxPoolSize = 5)
@JMSConnectionFactoryDefinition(name = "java:app/local", resourceAdapter = "lockstep-jms", transactional = false)
@JMSDestinationDefinition(name = "java:global/q", interfaceName = "jakarta.jms.Queue")
@JMSDestinationDefinition(name = "java:app/q", interfaceName = "jakarta.jms.Queue")
@JMSDestinationDefinition(name = "java:module/q", interfaceName = "jakarta.jms.Queue")
@JMSDestinationDefinition(name = "java:comp/env/q", interfaceName = "jakarta.jms.Queue")
public class DeclaringServlet extends HttpServlet {
    @Resource
    private UserTransaction transaction;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        try {
            transaction.begin();
            for (String factory : List.of("joining", "local")) {
                try (JMSContext jms = InitialContext.<ConnectionFactory>doLookup("java:app/" + factory).createContext()) {
                    jms.createProducer().send(jms.createQueue("declared"), factory);
                }
            }
            transaction.rollback();
            for (String scope : List.of("global", "app", "module", "comp/env")) {
                response.getWriter().println(InitialContext.<Queue>doLookup("java:" + scope + "/q").getQueueName());
            }
        } catch (Exception e) {
            throw new IOException(e);
        }
    }
}
