package dev.lockstep.platform.upgrade;

import jakarta.enterprise.context.ApplicationScoped;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Data of format 1 that the start has found and left where it is, because the cell's schema is in use already. */
@NullMarked
@ApplicationScoped
public class UnopenedData {
    private volatile @Nullable String advice;

    /** Logs how to open the data, and keeps that for the console. */
    public void found(String oldSchema, String servedSchema) {
        advice = "The schema " + oldSchema + " holds data of an earlier release (format 1). It is not served, because the schema "
            + servedSchema + " is in use already. To open it, start a server with LOCKSTEP_SCHEMA set to a new name"
            + " (docs/upgrading-early.md)";
        System.getLogger(UnopenedData.class.getName()).log(System.Logger.Level.WARNING, advice);
    }

    /** Empty if there is no such data. */
    public Optional<String> advice() {
        return Optional.ofNullable(advice);
    }
}
