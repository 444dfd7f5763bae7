package dev.lockstep.deadletter;

import dev.lockstep.deadletter.DeadLetterRepository.Filter;
import dev.lockstep.deadletter.DeadLetterRepository.Place;
import dev.lockstep.deadletter.DeadLetterRepository.Sized;
import dev.lockstep.platform.database.Conditions;
import dev.lockstep.platform.database.Newest;
import dev.lockstep.platform.database.PipelineRepository;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Lists the dead letters that a search comes to next, without their messages. */
@NullMarked
@ApplicationScoped
public class CandidateLetterRepository extends PipelineRepository {
    /** Conditions that no index serves are a column, so that the limit counts every row that is read. */
    private static final String NEXT = """
        select d.failed_at, d.id, d.consumer_group, %1$s as bytes, coalesce(true%2$s, false) as is_asked
        from (select * from lockstep.dead_letter d
              where (select tenant from lockstep.queue where id = d.queue_id) = ?%3$s
              order by d.failed_at %4$s, d.id %4$s
              limit ?) d
        cross join lateral (select name from lockstep.queue where id = d.queue_id offset 0) q
        left join lateral %5$s p on true
        order by d.failed_at %4$s, d.id %4$s""";

    /** By the time of failure. */
    enum Order { OLDEST_FIRST, NEWEST_FIRST }

    /** @param isAsked whether the filter has it */
    record Candidate(Sized letter, boolean isAsked) {
    }

    List<Candidate> next(UUID tenant, Filter filter, Order order, Optional<Place> after, int limit) {
        boolean ascends = order == Order.OLDEST_FIRST;
        Conditions asked = filter.conditions();
        Conditions range = filter.range(tenant);
        after.ifPresent(place -> range.and("(d.failed_at, d.id) " + (ascends ? ">" : "<") + " (?, ?)", place.failedAt(), place.id()));
        String sql = NEXT.formatted(DeadLetterRepository.BYTES, asked.sql(), range.sql(), ascends ? "asc" : "desc",
            Newest.of("lockstep.partition", "id", "d.partition_id"));
        return select(sql, row -> new Candidate(Sized.of(row), row.getBoolean("is_asked")),
            range.between(Arrays.asList(asked.between(List.of(), tenant)), limit)).list();
    }
}
