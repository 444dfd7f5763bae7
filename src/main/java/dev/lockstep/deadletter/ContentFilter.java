package dev.lockstep.deadletter;

import dev.lockstep.deadletter.DeadLetterRepository.Stored;
import dev.lockstep.deadletter.DeadLetterViews.AppliedFilter;
import dev.lockstep.filter.ContainedText;
import dev.lockstep.filter.Finding;
import dev.lockstep.filter.MessageFilter.Subject;
import dev.lockstep.filter.Where;
import dev.lockstep.filter.WhereParser;
import dev.lockstep.message.MessageHeaders;
import dev.lockstep.platform.input.Booleans;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The filters {@code where} and {@code payloadContains}. The database cannot apply them, because payloads may be encrypted. */
@NullMarked
final class ContentFilter {
    private final AppliedFilter sent;
    private final Optional<Where> where;
    private final Optional<ContainedText> text;
    private final boolean findsId;

    private ContentFilter(AppliedFilter sent, boolean findsId) {
        SoughtText.check("payloadContains", sent.payloadContains());
        this.sent = sent;
        this.findsId = findsId;
        this.where = Optional.ofNullable(sent.where()).map(WhereParser::ofDeadLetters);
        this.text = Optional.ofNullable(sent.payloadContains()).map(ContainedText::new);
    }

    /** Empty if the call has neither. Refuses one that is empty or not valid. */
    static Optional<ContentFilter> of(@Nullable String where, @Nullable String payloadContains) {
        return where == null && payloadContains == null ? Optional.empty()
            : Optional.of(new ContentFilter(new AppliedFilter(where, payloadContains), false));
    }

    /** If asked to, {@code payloadContains} also finds the dead letter whose whole transactionId it is. */
    ContentFilter orTransactionId(@Nullable String asked) {
        return new ContentFilter(sent, Booleans.read("orTransactionId", asked, false));
    }

    AppliedFilter sent() {
        return sent;
    }

    /** Like all filters, it sees the original transactionId of a replayed message. */
    Finding judge(Stored letter) {
        Subject stored = new Subject(letter.queue(), letter.partition(), Objects.requireNonNullElse(letter.replayOf(),
            letter.transactionId()), MessageHeaders.ofText(letter.headers()), letter.whyUnreadable() == null ? letter.payload() : null);
        boolean isNamed = findsId && Stream.of(letter.transactionId(), stored.transactionId())
            .anyMatch(id -> id.equals(sent.payloadContains()));
        return where.map(filter -> Finding.of(filter, stored)).orElse(Finding.MATCH)
            .and(text.filter(_ -> !isNamed).map(sought -> sought.in(stored)).orElse(Finding.MATCH));
    }
}
