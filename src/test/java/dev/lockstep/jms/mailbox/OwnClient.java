package dev.lockstep.jms.mailbox;

import dev.lockstep.client.LockstepClient;
import dev.lockstep.jms.LockstepConnectionFactory;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Disposes;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.jms.JMSContext;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.URI;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.jspecify.annotations.NullMarked;

/** Has a remote client in its WAR, and tells whether it has got anything from the server instead. */
@NullMarked
@WebServlet("/*")
public class OwnClient extends HttpServlet {
    @Inject
    private JMSContext jms;

    /** Connects over HTTP. */
    @Dependent
    public static class Contexts {
        @Produces
        JMSContext open() {
            return new LockstepConnectionFactory(new LockstepClient(URI.create("http://localhost:" + System.getenv("LOCKSTEP_PORT"))))
                .createContext();
        }

        void close(@Disposes JMSContext context) {
            context.close();
        }
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        jms.createProducer().send(jms.createQueue("own-client"), "text");
        response.getWriter().print("API " + owner(JMSContext.class) + ", context " + owner(jms.getClass()) + ", JmsXA " + probe());
    }

    private static String owner(Class<?> type) {
        return type.getClassLoader().equals(OwnClient.class.getClassLoader()) ? "own" : "foreign";
    }

    /** As Spring Boot does, before it creates a factory. */
    private static String probe() {
        try {
            InitialContext.doLookup("java:/JmsXA");
            return "found";
        } catch (NamingException e) {
            return "missing";
        }
    }
}
