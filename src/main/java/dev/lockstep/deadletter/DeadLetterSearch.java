package dev.lockstep.deadletter;

import static dev.lockstep.platform.error.Refusal.require;

import dev.lockstep.deadletter.CandidateLetterRepository.Candidate;
import dev.lockstep.deadletter.CandidateLetterRepository.Order;
import dev.lockstep.deadletter.DeadLetterRepository.Filter;
import dev.lockstep.deadletter.DeadLetterRepository.Place;
import dev.lockstep.deadletter.DeadLetterRepository.Sized;
import dev.lockstep.deadletter.DeadLetterViews.DeadLetterList;
import dev.lockstep.deadletter.DeadLetterViews.DeadLetterView;
import dev.lockstep.deadletter.DeadLetterViews.Searched;
import dev.lockstep.filter.Finding;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.json.CallMemory;
import dev.lockstep.platform.rest.Page;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Finds dead letters by a {@link ContentFilter}. No index has their messages, so a call reads a limited number of them, and says where
 * the next one goes on. It has several transactions, and must not run inside one.
 */
@NullMarked
@ApplicationScoped
public class DeadLetterSearch {
    /** What one call reads at most. */
    static final int MAX_LETTERS = 10_000;
    private static final long MAX_BYTES = 32L * 1024 * 1024;
    /** What one statement reads. */
    private static final int FIRST_STEP = 125;
    private static final int MAX_STEP = 1000;

    @Inject
    private CandidateLetterRepository candidates;
    @Inject
    private DeadLetterRepository deadLetters;
    @Inject
    private Transactions transactions;

    /** @param next what the next call sends as {@code after}; empty at the end */
    record Found(List<Sized> matches, Searched searched, Optional<String> next) {
    }

    /** A page of the list. */
    DeadLetterList list(UUID tenant, Filter filter, ContentFilter content, Page page, @Nullable String after) {
        require(page.offset() == 0, "with where or payloadContains there is no offset; send next as after");
        Scan scan = new Scan(tenant, content, Optional.ofNullable(after).map(Place::of), page.limit(), Page.PAYLOAD_BYTES);
        Optional<Place> next = scan.run(filter, Order.NEWEST_FIRST);
        List<DeadLetterView> shown = show(tenant, scan.matches);
        return new DeadLetterList(shown, shown.size(), page, scan.searched(), next.map(Place::text).orElse(null));
    }

    /** The oldest matches that had failed before the first call. */
    Found oldest(UUID tenant, Filter filter, ContentFilter content, int limit, @Nullable String after) {
        Optional<NextSearch> start = Optional.ofNullable(after).map(NextSearch::of);
        Instant end = start.map(NextSearch::end).orElseGet(() -> transactions.prepare(deadLetters::now));
        Scan scan = new Scan(tenant, content, start.map(NextSearch::after), limit, MAX_BYTES);
        Optional<Place> next = scan.run(filter.before(end), Order.OLDEST_FIRST);
        return new Found(scan.matches, scan.searched(), next.map(place -> new NextSearch(place, end).text()));
    }

    /** Those that still exist. */
    List<DeadLetterView> show(UUID tenant, List<Sized> letters) {
        return letters.isEmpty() ? List.of() : transactions.prepare(() -> deadLetters.show(tenant, Sized.ids(letters)));
    }

    /** The state of one call. */
    private final class Scan {
        private final UUID tenant;
        private final ContentFilter content;
        private final long mostMatches;
        private final long mostMatchedBytes;
        private final List<Sized> matches = new ArrayList<>();
        private Optional<Place> place;
        private long letters;
        private long bytes;
        private long matchedBytes;
        private long unreadable;

        Scan(UUID tenant, ContentFilter content, Optional<Place> after, long mostMatches, long mostMatchedBytes) {
            this.tenant = tenant;
            this.content = content;
            this.place = after;
            this.mostMatches = mostMatches;
            this.mostMatchedBytes = mostMatchedBytes;
        }

        /** Returns the last place that it has read; empty if nothing comes behind that. */
        Optional<Place> run(Filter filter, Order order) {
            for (int step = FIRST_STEP;; step = Math.min(2 * step, MAX_STEP)) {
                int limit = (int) Math.min(step, MAX_LETTERS + 1 - letters);
                List<Candidate> page = transactions.prepare(() -> candidates.next(tenant, filter, order, place, limit));
                if (!read(page)) {
                    return place;
                }
                if (page.size() < limit) {
                    return Optional.empty();
                }
            }
        }

        /** Returns false if a limit was reached before the last of them. */
        private boolean read(List<Candidate> page) {
            Iterator<List<UUID>> parts = Sized.parts(page.stream().filter(Candidate::isAsked).map(Candidate::letter).toList()).iterator();
            Map<UUID, Finding> findings = new HashMap<>();
            for (Candidate candidate : page) {
                if (letters >= MAX_LETTERS || bytes >= MAX_BYTES || matches.size() >= mostMatches || matchedBytes >= mostMatchedBytes) {
                    return false;
                }
                Sized letter = candidate.letter();
                if (candidate.isAsked()) {
                    if (!findings.containsKey(letter.place().id())) {
                        judge(parts.next(), findings);
                    }
                    count(letter, findings.getOrDefault(letter.place().id(), Finding.NO_MATCH));
                }
                letters++;
                place = Optional.of(letter.place());
            }
            return true;
        }

        /** One that is gone by now does not match. */
        private void judge(List<UUID> ids, Map<UUID, Finding> findings) {
            ids.forEach(id -> findings.put(id, Finding.NO_MATCH));
            try {
                transactions.prepare(() -> deadLetters.find(tenant, ids)).forEach(one -> findings.put(one.id(), content.judge(one)));
            } finally {
                CallMemory.release();
            }
        }

        private void count(Sized letter, Finding finding) {
            bytes += letter.bytes();
            if (finding == Finding.MATCH) {
                matches.add(letter);
                matchedBytes += letter.bytes();
            } else if (finding == Finding.UNREADABLE) {
                unreadable++;
            }
        }

        Searched searched() {
            return new Searched(content.sent(), letters, unreadable);
        }
    }
}
