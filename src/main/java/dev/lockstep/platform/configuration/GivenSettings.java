package dev.lockstep.platform.configuration;

import org.jspecify.annotations.NullMarked;

/** What the checks at the start read of the settings. */
@NullMarked
public interface GivenSettings {
    boolean isGiven(Setting setting);

    String text(Setting setting);
}
