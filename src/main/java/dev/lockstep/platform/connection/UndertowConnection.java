package dev.lockstep.platform.connection;

import dev.lockstep.platform.error.ErrorCode;
import io.undertow.connector.PooledByteBuffer;
import io.undertow.server.HttpServerExchange;
import io.undertow.server.protocol.http.HttpServerConnection;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import org.xnio.ChannelListener;
import org.xnio.conduits.ConduitStreamSourceChannel;
import org.xnio.conduits.StreamSinkConduit;

/**
 * Watches a connection by reading from it. Undertow does not read while a request is processed, so nothing else reads between
 * {@link #watch} and {@link #endWatch}. Bytes belong to the client's next request: they go back to Undertow and end the watch. A failure
 * means that the client has gone.
 *
 * <p>The end of the stream has two meanings: the client has closed the connection, or only its sending side and still reads. To tell them
 * apart, the server sends an interim response (100 Continue), which HTTP/1.1 clients skip, in two parts: a client that has closed the
 * connection rejects the first part, so writing the second one fails. HTTP/1.0 has no interim responses. There the probe is the beginning
 * of the final response if its status is known, and otherwise the client counts as gone.
 */
final class UndertowConnection implements ClientConnection, ChannelListener<ConduitStreamSourceChannel> {
    private static final byte[] INTERIM = "HTTP/1.1 100 Continue\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
    /** The status line that Undertow writes next becomes the value of this header. */
    private static final byte[] BEGINNING_OF_OK = "HTTP/1.0 200 OK\r\nLockstep-Probe: ".getBytes(StandardCharsets.US_ASCII);
    private static final int SECOND_PART = 2;
    /** How long a rejection may take. A slower one still makes writing the response fail. */
    private static final long PROBE_MILLIS = 50;

    private final HttpServerExchange exchange;
    private ChannelListener<? super ConduitStreamSourceChannel> usualListener;
    private Runnable whenGone;
    private ByteBuffer probe;
    private long probeEnd;
    private boolean willBeOk;
    private boolean gone;
    private boolean ended;

    UndertowConnection(HttpServerExchange exchange) {
        this.exchange = exchange;
    }

    @Override
    public ErrorCode bodyRefusal() {
        return exchange.getAttachment(BodyReceiver.REFUSAL);
    }

    @Override
    public synchronized void watch(Runnable action) {
        if (isReadable() && exchange.isRequestComplete()) {
            whenGone = action;
            usualListener = source().getReadListener();
            source().setReadListener(this);
            source().resumeReads();
        }
    }

    @Override
    public void handleEvent(ConduitStreamSourceChannel source) {
        run(afterReading());
    }

    /** Returns what to run now; null if there is nothing to do. */
    private synchronized Runnable afterReading() {
        Runnable action = whenGone;
        if (action == null || !readSomething()) {
            return null;
        }
        stopWatching();
        if (probe != null && !gone) {
            whenGone = action;
            exchange.getIoThread().executeAfter(() -> run(afterProbe()), PROBE_MILLIS, TimeUnit.MILLISECONDS);
        }
        return gone ? action : null;
    }

    private synchronized Runnable afterProbe() {
        Runnable action = whenGone;
        whenGone = null;
        if (ended || action == null) {
            return null;
        }
        writeProbe(probe.capacity());
        return gone ? action : null;
    }

    private static void run(Runnable action) {
        if (action != null) {
            action.run();
        }
    }

    @Override
    public synchronized boolean endWatch() {
        boolean watching = whenGone != null && probe == null;
        if (isReadable()) {
            readSomething();
        }
        if (watching) {
            stopWatching();
        }
        if (probe != null && !gone && probe.position() < probe.capacity()) {
            awaitProbeEnd();
            writeProbe(probe.capacity());
        }
        ended = true;
        return !gone && exchange.getConnection().isOpen();
    }

    @Override
    public synchronized boolean endWatchBeforeOk() {
        willBeOk = true;
        return endWatch();
    }

    /** Waiting releases the monitor, which the I/O thread may need. */
    private void awaitProbeEnd() {
        try {
            for (long left = probeEnd - System.nanoTime(); left > 0; left = probeEnd - System.nanoTime()) {
                TimeUnit.NANOSECONDS.timedWait(this, left);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Whether the connection can only deliver the client's next request or the end of the stream. {@link BodyReceiver} has already received
     * the body, although Undertow may not count the request as complete.
     */
    private boolean isReadable() {
        return !gone && !ended && probe == null
            && exchange.getConnection() instanceof HttpServerConnection http && http.getExtraBytes() == null;
    }

    private HttpServerConnection connection() {
        return (HttpServerConnection) exchange.getConnection();
    }

    private ConduitStreamSourceChannel source() {
        return connection().getChannel().getSourceChannel();
    }

    private void stopWatching() {
        whenGone = null;
        source().suspendReads();
        source().setReadListener(usualListener);
    }

    /** Reads without blocking. Returns false if nothing has come, not even the end. */
    private boolean readSomething() {
        PooledByteBuffer bytes = connection().getByteBufferPool().allocate();
        int read = 0;
        try {
            // read from the conduit, because the channel would report the end of the request's body
            read = connection().getOriginalSourceConduit().read(bytes.getBuffer());
        } catch (IOException reset) {
            gone = true;
        }
        if (read > 0) {
            bytes.getBuffer().flip();
            connection().ungetRequestBytes(bytes);
            return true;
        }
        bytes.close();
        if (read < 0) {
            beginProbe();
        }
        return read < 0 || gone;
    }

    private void beginProbe() {
        probe = ByteBuffer.wrap(exchange.isHttp11() ? INTERIM : BEGINNING_OF_OK);
        probeEnd = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(PROBE_MILLIS);
        if (exchange.isHttp11() || willBeOk) {
            writeProbe(probe.capacity() - SECOND_PART);
        } else {
            gone = true;
        }
    }

    /** Writes the probe up to this position. A client that takes not even these few bytes has stopped reading. */
    private void writeProbe(int end) {
        StreamSinkConduit sink = connection().getOriginalSinkConduit();
        try {
            probe.limit(end);
            gone = sink.write(probe) == 0 || probe.hasRemaining();
            // without this the write timeout would go on until the response
            sink.suspendWrites();
        } catch (IOException closed) {
            gone = true;
        }
    }
}
