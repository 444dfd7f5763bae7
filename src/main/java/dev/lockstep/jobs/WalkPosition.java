package dev.lockstep.jobs;

import dev.lockstep.platform.Names;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * How far the scan of a queue has come. It visits the partitions in the order of their names. In each, it reads the delayed messages from
 * the latest to the earliest, and only then notes the end of the log. So the log has every message that has become due before the scan
 * reached it.
 *
 * @param queue the public id
 * @param newestPartition the highest partition id when the scan began; partitions created later are skipped
 * @param delayed the last delayed message that was read
 * @param offset the next offset of the log to read, up to {@code end}
 */
@NullMarked
record WalkPosition(UUID queue, long newestPartition, String partition, Stage stage, DelayedKey delayed, long offset, long end) {
    private static final String ID = "([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})";
    private static final String NUMBER = "([0-9]{1,18})";
    private static final Pattern TEXT =
        Pattern.compile(String.join("/", ID, NUMBER, "(DELAYED|LOG|BEHIND)", NUMBER, ID, NUMBER, NUMBER, "(.*)"), Pattern.DOTALL);

    /** What the scan reads next. */
    enum Stage {
        DELAYED("DELAYED"),
        LOG("LOG"),
        NEXT_PARTITION("BEHIND"),
        END("END");

        /** Its name in a position's text. Clients and nodes of other releases read that, so it must not change. */
        private final String token;

        Stage(String token) {
            this.token = token;
        }

        private static Stage ofToken(String token) {
            return Stream.of(values()).filter(stage -> stage.token.equals(token)).findFirst().orElseThrow();
        }
    }

    /** The order in which delayed messages are appended. */
    record DelayedKey(Instant dueAt, UUID messageId) {
        static final DelayedKey AFTER_ALL = new DelayedKey(Instant.parse("+30000-01-01T00:00:00Z"), new UUID(0, 0));
    }

    static WalkPosition start(UUID queue, long newestPartition) {
        return new WalkPosition(queue, newestPartition, "", Stage.NEXT_PARTITION, DelayedKey.AFTER_ALL, 0, 0);
    }

    /**
     * Reads a {@link #text}.
     *
     * @throws Refusal bad_request for any other text, and for that of another queue
     */
    static WalkPosition of(String text, UUID queue) {
        Matcher parts = TEXT.matcher(decode(text));
        if (!parts.matches() || !parts.group(1).equals(queue.toString()) || Names.fault(parts.group(8)) != null) {
            throw new Refusal(ErrorCode.BAD_REQUEST, "after must be the next of an earlier page of this queue");
        }
        Instant dueAt = Instant.EPOCH.plus(Long.parseLong(parts.group(4)), ChronoUnit.MICROS);
        return new WalkPosition(queue, Long.parseLong(parts.group(2)), parts.group(8), Stage.ofToken(parts.group(3)),
            new DelayedKey(dueAt, UUID.fromString(parts.group(5))), Long.parseLong(parts.group(6)), Long.parseLong(parts.group(7)));
    }

    private static String decode(String text) {
        try {
            return new String(Base64.getUrlDecoder().decode(text), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException notBase64) {
            return "";
        }
    }

    String text() {
        long micros = TimeUnit.MICROSECONDS.convert(Duration.between(Instant.EPOCH, delayed.dueAt()));
        String plain = queue + "/" + newestPartition + "/" + stage.token + "/" + micros + "/" + delayed.messageId() + "/" + offset
            + "/" + end + "/" + partition;
        return Base64.getUrlEncoder().withoutPadding().encodeToString(plain.getBytes(StandardCharsets.UTF_8));
    }

    WalkPosition atStartOf(String name) {
        return new WalkPosition(queue, newestPartition, name, Stage.DELAYED, DelayedKey.AFTER_ALL, 0, 0);
    }

    WalkPosition afterDelayed(DelayedKey last) {
        return new WalkPosition(queue, newestPartition, partition, Stage.DELAYED, last, 0, 0);
    }

    WalkPosition inLog(long first, long until) {
        return new WalkPosition(queue, newestPartition, partition, first < until ? Stage.LOG : Stage.NEXT_PARTITION, delayed, first, until);
    }

    WalkPosition withStage(Stage next) {
        return new WalkPosition(queue, newestPartition, partition, next, delayed, offset, end);
    }
}
