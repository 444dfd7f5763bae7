package dev.lockstep.platform.deployment;

import org.jspecify.annotations.NullMarked;

/** How far the start of an application has come, with all its modules, listeners and servlets. */
@NullMarked
public enum StartPhase { STARTING, STARTED, FAILED }
