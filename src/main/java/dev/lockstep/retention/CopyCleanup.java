package dev.lockstep.retention;

import dev.lockstep.ack.DeadLetterWriteRepository;
import dev.lockstep.archive.ArchiveRepository;
import dev.lockstep.platform.configuration.Setting;
import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.job.Cleanup;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/** Deletes old dead letters and archived messages, if the operator has said when. */
@NullMarked
@ApplicationScoped
public class CopyCleanup extends Cleanup {
    @Inject
    private DeadLetterWriteRepository deadLetters;

    @Inject
    private ArchiveRepository archive;

    @Inject
    private Settings settings;

    /** For the container. */
    public CopyCleanup() {
        super("copy-cleanup", Duration.ZERO, 1000, 500);
    }

    @Override
    public Duration pause() {
        return Duration.ofMillis(settings.number(Setting.RETENTION_INTERVAL_MS));
    }

    @Override
    protected boolean delete(int skipped, int limit) {
        long ofLetters = settings.number(Setting.DEAD_LETTER_RETENTION_S);
        long ofArchive = settings.number(Setting.ARCHIVE_RETENTION_S);
        boolean moreLetters = ofLetters > 0 && deadLetters.deleteOld(ofLetters, skipped, limit);
        boolean moreArchived = ofArchive > 0 && archive.deleteOld(ofArchive, skipped, limit);
        return moreLetters || moreArchived;
    }
}
