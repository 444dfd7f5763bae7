package dev.lockstep.platform.connection;

import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicBoolean;
import org.xnio.ChannelListener;
import org.xnio.ChannelListeners;
import org.xnio.StreamConnection;
import org.xnio.channels.AcceptingChannel;
import org.xnio.conduits.AbstractStreamSinkConduit;
import org.xnio.conduits.ConduitStreamSinkChannel;
import org.xnio.conduits.StreamSinkConduit;

/**
 * Gives a JSON body to the 400 that Undertow sends when it cannot parse a request, such as one for {@code /a%zz}. Undertow calls no handler
 * for it and writes a constant, so this replaces the constant on its way to the connection.
 *
 * <p>There is no API to reach the listener that accepts connections. This class finds it in WildFly's service container. If that
 * fails in another version, the 400 has no body and everything else works.
 */
final class ParseErrorBodies {
    private static final System.Logger LOG = System.getLogger(ParseErrorBodies.class.getName());
    /** The listener for TLS accepts connections in another way, so its 400 has no body. */
    private static final boolean TLS = Boolean.getBoolean("launcher.https");
    private static final String LISTENER = "org.wildfly.undertow.listener.lockstep" + (TLS ? "-tls" : "");
    private static final String BODY = "{\"error\":\"the request is not valid HTTP, its path or query has a broken percent-encoding, "
        + "or its headers are too large (256 KiB together with the path, and 200 headers at most)\","
        + "\"code\":\"bad_request\"}";
    private static final byte[] BARE = ascii("HTTP/1.1 400 Bad Request\r\nContent-Length: 0\r\nConnection: close\r\n\r\n");
    private static final byte[] DESCRIBED = ascii("HTTP/1.1 400 Bad Request\r\nContent-Type: application/json\r\nContent-Length: "
        + BODY.length() + "\r\nConnection: close\r\n\r\n" + BODY);

    private final AtomicBoolean begun = new AtomicBoolean();

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    /** Begins with the next connection. To be called when a request is there: then the listener is, too. */
    void begin() {
        if (!TLS && !begun.get() && begun.compareAndSet(false, true)) {
            accept(true);
        }
    }

    void end() {
        if (begun.get()) {
            accept(false);
        }
    }

    private static void accept(boolean describing) {
        try {
            Object service = listenerService();
            @SuppressWarnings("unchecked")
            ChannelListener<StreamConnection> usual =
                (ChannelListener<StreamConnection>) service.getClass().getMethod("getOpenListener").invoke(service);
            Field server = service.getClass().getDeclaredField("server");
            server.setAccessible(true);
            @SuppressWarnings("unchecked")
            AcceptingChannel<StreamConnection> channel = (AcceptingChannel<StreamConnection>) server.get(service);
            channel.getAcceptSetter().set(ChannelListeners.openListenerAdapter(describing ? describing(usual) : usual));
        } catch (NoSuchFieldException | NoSuchMethodException | ClassCastException e) {
            LOG.log(System.Logger.Level.WARNING, "The HTTP listener of this WildFly is not as expected, so requests that cannot be parsed"
                + " get a 400 without a body", e);
        } catch (ReflectiveOperationException | RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "requests that cannot be parsed get a 400 without a body", e);
        }
    }

    static Object listenerService() throws ReflectiveOperationException {
        Class<?> name = Class.forName("org.jboss.msc.service.ServiceName");
        Object services = Class.forName("org.jboss.as.server.CurrentServiceContainer").getMethod("getServiceContainer").invoke(null);
        Object controller = Class.forName("org.jboss.msc.service.ServiceRegistry").getMethod("getRequiredService", name)
            .invoke(services, name.getMethod("parse", String.class).invoke(null, LISTENER));
        return Class.forName("org.jboss.msc.service.ServiceController").getMethod("getValue").invoke(controller);
    }

    private static ChannelListener<StreamConnection> describing(ChannelListener<StreamConnection> usual) {
        return connection -> {
            ConduitStreamSinkChannel sink = connection.getSinkChannel();
            sink.setConduit(new Describing(sink.getConduit()));
            usual.handleEvent(connection);
        };
    }

    /** Writes everything as it is but the constant. */
    private static final class Describing extends AbstractStreamSinkConduit<StreamSinkConduit> {
        Describing(StreamSinkConduit next) {
            super(next);
        }

        @Override
        public int write(ByteBuffer bytes) throws IOException {
            if (bytes.remaining() != BARE.length || !bytes.equals(ByteBuffer.wrap(BARE))) {
                return super.write(bytes);
            }
            bytes.position(bytes.limit());
            return super.write(ByteBuffer.wrap(DESCRIBED));
        }
    }
}
