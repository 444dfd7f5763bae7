package dev.lockstep.platform.configuration;

import org.jspecify.annotations.NullMarked;

/** A bean with a setting that only it can check. The start calls each of them before it touches the database. */
@NullMarked
public interface SettingCheck {
    /** Throws an {@link IllegalStateException} if the setting is invalid. */
    void checkSetting();
}
