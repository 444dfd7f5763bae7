package dev.lockstep.consumer;

import dev.lockstep.client.LockstepClient;

/** A kind of consumer that calls the server over HTTP. */
public interface RemoteDriver extends Driver {
    /** Starts a consumer that makes its calls with this client. */
    AutoCloseable start(Variant variant, Settings settings, LockstepClient through);
}
