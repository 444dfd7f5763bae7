import dev.lockstep.step.Lockstep;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.worker.spi.HandlerContext;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.Message;
import dev.lockstep.worker.spi.MessageHandler;
import dev.lockstep.worker.spi.QueueHandler;
import jakarta.ejb.EJB;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Application;
import java.util.Map;

/** What write.sh needs in the server. The WAR also needs the jboss-all.xml of the quickstart. */
@ApplicationPath("/")
public class WriteBeans extends Application {
    /** Fills the archive. */
    @ApplicationScoped
    @QueueHandler(queue = "archived")
    public static class Archiver implements MessageHandler<Message> {
        @Override
        public HandlerResult onMessage(Message message, HandlerContext context) {
            return HandlerResult.archived();
        }
    }

    /** Sends as JMS does, so that the third sender at a time takes a detour. */
    @ApplicationScoped
    @Path("crowded")
    public static class Sender {
        @EJB(lookup = Lockstep.JNDI_NAME)
        private Lockstep lockstep;

        /** Returns after the message is appended. */
        @POST
        @Path("{name}")
        @Transactional
        public void send(@PathParam("name") String name) {
            lockstep.applyAtCommit(new Step().push(Push.to("crowded", Map.of("of", name)).header("from", "detour").priority(7)));
        }
    }
}
