package dev.lockstep.fetch;

import dev.lockstep.fetch.FetchRequest.Read;
import dev.lockstep.platform.json.JsonText;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Chooses the messages that fit into the {@code maxBytes} of a whole response. Entries take turns, so that a backlog starves no other. */
@NullMarked
final class ResponseLimit {
    /** The most bytes of JSON around the texts of a response, of an entry and of a message. */
    private static final int RESPONSE_BYTES = 14;
    private static final long ENTRY_BYTES = 150;
    private static final int MESSAGE_BYTES = 105;

    /**
     * A message that an entry would return without the limit.
     *
     * @param entry the index of that entry
     * @param turn grows with the offset, from the same number in each entry
     * @param bytes of its payload, its headers and its transactionId
     */
    record Size(int entry, long turn, long offset, long bytes) {
    }

    private ResponseLimit() {
    }

    /** For each entry the last offset to return, or -1 for none. The first message is returned whatever its size. */
    static List<Long> lastOffsets(List<Read> reads, List<Size> messages, long maxBytes) {
        long left = maxBytes - RESPONSE_BYTES - reads.stream().mapToLong(ResponseLimit::bytes).sum();
        List<Long> last = new ArrayList<>(Collections.nCopies(reads.size(), -1L));
        Set<Integer> ended = new HashSet<>();
        boolean isFirst = true;
        for (Size message : messages.stream().sorted(Comparator.comparingLong(Size::turn).thenComparingInt(Size::entry)).toList()) {
            if (isFirst || (message.bytes() + MESSAGE_BYTES <= left && !ended.contains(message.entry()))) {
                left -= message.bytes() + MESSAGE_BYTES;
                last.set(message.entry(), message.offset());
            } else {
                ended.add(message.entry());
            }
            isFirst = false;
        }
        return last;
    }

    private static long bytes(Read read) {
        return ENTRY_BYTES + JsonText.quoted(read.queue() + read.partition()).getBytes(StandardCharsets.UTF_8).length;
    }
}
