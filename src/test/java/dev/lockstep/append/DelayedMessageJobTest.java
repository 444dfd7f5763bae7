package dev.lockstep.append;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.message.DelayedMessageRepository.Upcoming;
import dev.lockstep.message.PartitionName;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class DelayedMessageJobTest {
    @Test
    void aPartitionIsInAsManyBatchesOfItsTenantAsItsMessagesNeed() {
        List<List<Upcoming>> batches = DelayedMessageJob.divide(List.of(due(1, 9, 1), due(2, 1, 1000), due(3, 1, 2)));

        assertEquals("[[1:1], [2:251, 3:2], [2:501], [2:248]]",
            batches.stream().map(batch -> batch.stream().map(one -> one.partitionId() + ":" + one.messages()).toList()).toList()
                .toString());
    }

    private static Upcoming due(long partition, int tenant, int messages) {
        return new Upcoming(partition, 1, new UUID(0, tenant), new PartitionName("q", "p" + partition), Instant.ofEpochMilli(partition), 0,
            messages);
    }
}
