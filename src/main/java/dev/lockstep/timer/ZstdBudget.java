package dev.lockstep.timer;

import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import dev.lockstep.platform.input.Warnings;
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

    /** The decompressed bytes; none if the input is not zstd (contract section D.3). Empty if there are more than allowed. */
    Optional<byte[]> decompress(byte[] compressed) {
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
        } catch (IOException notZstd) {
            Warnings.add("payloadZstd is true, but a payload is not zstd; its timer has an empty payload");
            left -= out.size();
            return Optional.of(new byte[0]);
        }
        left -= out.size();
        return Optional.of(out.toByteArray());
    }
}
