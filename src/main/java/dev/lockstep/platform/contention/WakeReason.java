package dev.lockstep.platform.contention;

import org.jspecify.annotations.NullMarked;

/** Why a call leaves the {@link LockWaitQueue}. */
@NullMarked
enum WakeReason { PERMIT, RETRY, EXPIRED, REFUSED }
