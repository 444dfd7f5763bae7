package dev.lockstep.deadletter;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import dev.lockstep.deadletter.DeadLetterRepository.Filter;
import dev.lockstep.deadletter.DeadLetterRepository.Sized;
import dev.lockstep.deadletter.DeadLetterViews.DeadLetterView;
import dev.lockstep.platform.database.DatabaseFailure;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.FailureLog;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.json.CallMemory;
import dev.lockstep.platform.rest.ErrorResponse;
import dev.lockstep.step.Json;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.core.StreamingOutput;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Writes dead letters as JSON Lines, the oldest first. It holds a few at a time, and no transaction while the client reads. */
@NullMarked
@ApplicationScoped
public class DeadLetterExport {
    static final String MEDIA_TYPE = "application/x-ndjson";

    private static final int PAGE = 1000;
    private static final FailureLog FAILURES = new FailureLog(System.getLogger(DeadLetterExport.class.getName()), "An export broke off");
    private static final ObjectMapper JSON = new ObjectMapper().disable(JsonGenerator.Feature.AUTO_CLOSE_TARGET)
        .disable(JsonGenerator.Feature.FLUSH_PASSED_TO_STREAM);

    @Inject
    private DeadLetterRepository deadLetters;

    @Inject
    private Transactions transactions;

    @Inject
    private DeadLetterSearch search;

    /** Some dead letters, and how to read those behind them. */
    private record Part(List<Sized> letters, Optional<Supplier<Part>> next) {
    }

    /** Reads the first page at once, while a failure can still have a status. A later one becomes the last line. */
    StreamingOutput of(UUID tenant, Filter filter, Optional<ContentFilter> content) {
        Part first = content.map(sought -> found(tenant, filter, sought, null)).orElseGet(() -> page(tenant, filter));
        return out -> {
            try {
                Part part = first;
                write(out, tenant, part.letters());
                while (part.next().isPresent()) {
                    part = part.next().get().get();
                    write(out, tenant, part.letters());
                }
            } catch (Refusal refusal) {
                writeError(out, refusal.code(), refusal.getMessage());
            } catch (RuntimeException e) {
                DatabaseFailure failure = DatabaseFailure.of(e);
                FAILURES.add(failure.message(), e);
                writeError(out, failure.code(), failure.message());
            }
        };
    }

    private Part page(UUID tenant, Filter filter) {
        List<Sized> page = transactions.call(() -> deadLetters.oldest(tenant, filter, PAGE));
        return new Part(page, page.size() < PAGE ? Optional.empty()
            : Optional.of(() -> page(tenant, filter.behind(page.get(PAGE - 1).place()))));
    }

    private Part found(UUID tenant, Filter filter, ContentFilter content, @Nullable String after) {
        DeadLetterSearch.Found found = search.oldest(tenant, filter, content, DeadLetterSearch.MAX_LETTERS, after);
        return new Part(found.matches(), found.next().map(next -> () -> found(tenant, filter, content, next)));
    }

    private void write(OutputStream out, UUID tenant, List<Sized> page) throws IOException {
        for (List<UUID> part : Sized.parts(page)) {
            for (DeadLetterView letter : transactions.call(() -> deadLetters.show(tenant, part))) {
                ObjectNode line = JSON.valueToTree(letter);
                line.remove("data");
                writeLine(out, line.putRawValue("payload", new RawValue(Json.checked(letter.data()).compact().text())));
            }
            CallMemory.release();
        }
    }

    private static void writeError(OutputStream out, ErrorCode code, @Nullable String message) throws IOException {
        writeLine(out, new ErrorResponse("the export is incomplete: " + message, code.wireName(), null));
    }

    private static void writeLine(OutputStream out, Object value) throws IOException {
        JSON.writeValue(out, value);
        out.write('\n');
    }
}
