package dev.lockstep.timer;

import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Optional;

/** Decompresses the payloads of one call up to a limit, because a few bytes may decompress to gigabytes. */
final class ZstdBudget {
    private static final int CHUNK_BYTES = 16 * 1024;

    private final int maxPerPayload;
    private long left;

    /**
     * @param maxPerPayload the size of one decompressed payload
     * @param maxPerCall the size of all of them together
     */
    ZstdBudget(int maxPerPayload, long maxPerCall) {
        this.maxPerPayload = maxPerPayload;
        this.left = maxPerCall;
    }

    /** The decompressed bytes; empty if there are more than allowed. Throws if the input is not zstd. */
    Optional<byte[]> decompress(byte[] compressed) throws IOException {
        long allowed = Math.min(maxPerPayload, left);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        byte[] chunk = new byte[CHUNK_BYTES];
        try (ZstdInputStreamNoFinalizer in = new ZstdInputStreamNoFinalizer(new ByteArrayInputStream(compressed))) {
            for (int read = in.read(chunk); read >= 0; read = in.read(chunk)) {
                if (out.size() + read > allowed) {
                    return Optional.empty();
                }
                out.write(chunk, 0, read);
            }
        }
        left -= out.size();
        return Optional.of(out.toByteArray());
    }
}
