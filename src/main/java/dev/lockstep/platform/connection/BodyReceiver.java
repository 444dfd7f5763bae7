package dev.lockstep.platform.connection;

import dev.lockstep.platform.error.ErrorCode;
import io.undertow.connector.PooledByteBuffer;
import io.undertow.server.Connectors;
import io.undertow.server.HttpHandler;
import io.undertow.server.HttpServerExchange;
import io.undertow.server.protocol.http.HttpServerConnection;
import io.undertow.util.AttachmentKey;
import io.undertow.util.Headers;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.xnio.ChannelListener;
import org.xnio.XnioExecutor;
import org.xnio.channels.StreamSourceChannel;

/**
 * Receives a request's body on the I/O thread and passes the request on when the body is complete, so that slow clients hold no thread.
 * Most bodies arrive together with the head of their request; those are passed on at once.
 *
 * <p>A body must arrive at a minimum rate, and all bodies that are being received share a part of the heap. When it is full, the slowest
 * one gives way. A request whose body is refused goes on without it, its reason is in {@link #REFUSAL}, and its connection closes after
 * the response: so the application still decides which error comes first, and a caller without a token never gets to send its body.
 */
final class BodyReceiver implements HttpHandler {
    /** Why the application gets no body. */
    static final AttachmentKey<ErrorCode> REFUSAL = AttachmentKey.create(ErrorCode.class);

    private static final int SMALLEST_PART = 16 * 1024;
    private static final int LARGEST_PART = 1024 * 1024;
    private static final int SHARE_OF_HEAP = 8;
    /** Bodies up to this length may use a little more than the share: large ones must not keep them out. */
    private static final int SMALL_BODY = 64 * 1024;

    private static final long GRACE_SECONDS = 10;
    private static final long BYTES_PER_SECOND = 16 * 1024;
    /** A body that arrives slower than this gives way to others when memory is short. */
    private static final long FAST_BYTES_PER_SECOND = 1024 * 1024;

    private final HttpHandler next;
    private final Supplier<BodyRules> rules;
    private final Set<Reception> receptions = ConcurrentHashMap.newKeySet();
    private final AtomicLong memoryInUse = new AtomicLong();

    BodyReceiver(HttpHandler next, Supplier<BodyRules> rules) {
        this.next = next;
        this.rules = rules;
    }

    @Override
    public void handleRequest(HttpServerExchange exchange) throws Exception {
        if (exchange.isRequestComplete() || hasArrived(exchange) || new Reception(exchange).isOver()) {
            next.handleRequest(exchange);
        }
    }

    private static boolean hasArrived(HttpServerExchange exchange) {
        PooledByteBuffer arrived = exchange.getConnection() instanceof HttpServerConnection http ? http.getExtraBytes() : null;
        return arrived != null && !exchange.getRequestHeaders().contains(Headers.TRANSFER_ENCODING)
            && exchange.getRequestContentLength() <= arrived.getBuffer().remaining();
    }


    /** One body on its way in. Only the connection's I/O thread calls its methods. */
    private final class Reception implements ChannelListener<StreamSourceChannel> {
        private final HttpServerExchange exchange;
        private final StreamSourceChannel channel;
        /** -1 if the request does not say. */
        private final long length;
        private final long longest = rules.get().longestBody();
        private final long startedAt = System.nanoTime();
        private final List<PooledByteBuffer> parts = new ArrayList<>();
        private long received;
        private XnioExecutor.Key timer;

        Reception(HttpServerExchange exchange) {
            this.exchange = exchange;
            this.channel = exchange.getRequestChannel();
            this.length = exchange.getRequestHeaders().contains(Headers.TRANSFER_ENCODING) ? -1 : exchange.getRequestContentLength();
        }

        /** Receives what has come so far. Returns false if the request must wait for more, or if its client has hung up. */
        boolean isOver() {
            if (length > longest) {
                refuse(ErrorCode.BODY_TOO_LARGE);
                return true;
            }
            if (rules.get().isInVain(exchange.getRequestURI().substring(exchange.getResolvedPath().length()), exchange.getRequestHeaders().contains(Headers.AUTHORIZATION))) {
                refuse(ErrorCode.BAD_REQUEST);
                return true;
            }
            try {
                if (receive()) {
                    return true;
                }
                receptions.add(this);
                timer = exchange.getIoThread().executeAfter(this::checkRate, GRACE_SECONDS, TimeUnit.SECONDS);
                channel.getReadSetter().set(this);
                channel.resumeReads();
            } catch (IOException e) {
                return breakOff();
            }
            return false;
        }

        @Override
        public void handleEvent(StreamSourceChannel source) {
            try {
                if (receive()) {
                    passOn();
                }
            } catch (IOException e) {
                end();
                if (breakOff()) {
                    Connectors.executeRootHandler(next, exchange);
                }
            }
        }

        /** The body has ended too early, or has chunks that are not valid HTTP. Returns whether the client may still read a response. */
        private boolean breakOff() {
            if (exchange.getConnection().isOpen()) {
                refuse(ErrorCode.BAD_BODY);
                return true;
            }
            release();
            exchange.endExchange();
            return false;
        }

        /** Reads what is there, but no more than one large part: other connections have their turn. Returns whether it was all. */
        private boolean receive() throws IOException {
            for (long turnEnd = received + LARGEST_PART; received < turnEnd;) {
                ByteBuffer part = part();
                if (part == null) {
                    refuse(ErrorCode.OVERLOADED);
                    return true;
                }
                int read = channel.read(part);
                received += Math.max(read, 0);
                if (received > longest) {
                    refuse(ErrorCode.BODY_TOO_LARGE);
                    return true;
                }
                if (read < 0 || exchange.isRequestComplete()) {
                    giveBack();
                    return true;
                }
                if (read == 0) {
                    return false;
                }
            }
            // what is left may be in a buffer of the server already: then the connection would not report it
            channel.wakeupReads();
            return false;
        }

        /** The part that is being filled: the next one is as long as all before it, within bounds. Returns null if memory is short. */
        private ByteBuffer part() {
            ByteBuffer last = parts.isEmpty() ? null : parts.get(parts.size() - 1).getBuffer();
            if (last != null && last.hasRemaining()) {
                return last;
            }
            long wanted = Math.min(Math.max(received, SMALLEST_PART), LARGEST_PART);
            int size = (int) (length < 0 ? wanted : Math.min(wanted, length - received));
            if (!reserve(size)) {
                return null;
            }
            Part part = new Part(ByteBuffer.allocate(size));
            parts.add(part);
            return part.getBuffer();
        }

        private boolean reserve(int size) {
            long memory = Math.max(Runtime.getRuntime().maxMemory() / SHARE_OF_HEAP, longest + LARGEST_PART);
            long allowed = received < SMALL_BODY ? memory * 5 / 4 : memory;
            while (memoryInUse.addAndGet(size) > allowed) {
                memoryInUse.addAndGet(-size);
                Reception slowest = slowestOther();
                if (slowest == null) {
                    return false;
                }
                slowest.refuse(ErrorCode.OVERLOADED);
                slowest.passOn();
            }
            return true;
        }

        /** Of the bodies that this thread receives; null if all of them are fast, or too young to tell. */
        private Reception slowestOther() {
            return receptions.stream()
                .filter(other -> other != this && other.exchange.getIoThread() == exchange.getIoThread())
                .filter(other -> other.seconds() >= 2 && other.received / other.seconds() < FAST_BYTES_PER_SECOND)
                .min(Comparator.comparingLong(other -> other.received / other.seconds())).orElse(null);
        }

        private long seconds() {
            return TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startedAt);
        }

        private void checkRate() {
            if (received < (seconds() - GRACE_SECONDS + 1) * BYTES_PER_SECOND) {
                refuse(ErrorCode.BODY_TOO_SLOW);
                passOn();
            } else {
                timer = exchange.getIoThread().executeAfter(this::checkRate, 1, TimeUnit.SECONDS);
            }
        }

        /** Undertow gives the application these bytes as if they came from the connection. */
        private void giveBack() {
            if (received == 0) {
                release();
                return;
            }
            parts.forEach(part -> part.getBuffer().flip());
            Connectors.ungetRequestBytes(exchange, parts.toArray(PooledByteBuffer[]::new));
            Connectors.resetRequestChannel(exchange);
        }

        private void refuse(ErrorCode why) {
            release();
            exchange.putAttachment(REFUSAL, why);
            exchange.setPersistent(false);
            exchange.addExchangeCompleteListener(LingeringClose::begin);
            Connectors.terminateRequest(exchange);
            Connectors.resetRequestChannel(exchange);
        }

        private void passOn() {
            end();
            Connectors.executeRootHandler(next, exchange);
        }

        private void end() {
            receptions.remove(this);
            timer.remove();
            channel.getReadSetter().set(null);
            channel.suspendReads();
        }

        private void release() {
            parts.forEach(PooledByteBuffer::close);
            parts.clear();
        }
    }

    /** A part of a body. Its memory counts until the application has read it. */
    private final class Part implements PooledByteBuffer {
        private ByteBuffer buffer;

        Part(ByteBuffer buffer) {
            this.buffer = buffer;
        }

        @Override
        public ByteBuffer getBuffer() {
            return buffer;
        }

        @Override
        public void close() {
            if (buffer != null) {
                memoryInUse.addAndGet(-buffer.capacity());
                buffer = null;
            }
        }

        @Override
        public boolean isOpen() {
            return buffer != null;
        }
    }
}
