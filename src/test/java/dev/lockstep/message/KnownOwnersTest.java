package dev.lockstep.message;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.message.PartitionQueueRepository.Owner;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class KnownOwnersTest {
    private static final long PARTITION = 7;

    private final KnownOwners known = new KnownOwners();

    @Test
    void remembersAQueueUntilTheHistoryChanges() {
        known.noteHistory("primary");
        assertEquals("mine", queue(() -> "mine"));

        known.noteHistory("primary");
        assertEquals("mine", queue(() -> "theirs"));

        known.noteHistory("standby");
        assertEquals("theirs", queue(() -> "theirs"));
    }

    @Test
    void forgetsALateAnswerOfTheFormerDatabase() {
        known.noteHistory("primary");
        queue(() -> {
            known.noteHistory("standby");
            return "mine";
        });

        assertEquals("theirs", queue(() -> "theirs"));
    }

    private String queue(Supplier<String> stored) {
        return known.find(List.of(PARTITION), any -> true, ids -> List.of(new Owner(PARTITION, UUID.randomUUID(), stored.get())))
            .get(PARTITION).queue();
    }
}
