package dev.lockstep.worker.spi;

/** Controls the handlers of this node at run time. {@link HandlerDeployment} implements it. */
public interface Workers {
    /**
     * Starts a handler. Does nothing if it runs already. Call it outside a transaction: it registers the handler's group on a connection
     * of its own, and only later if the pool is empty. While its application is starting, the handler takes no message yet.
     *
     * @throws IllegalArgumentException if no such handler is deployed
     * @throws IllegalStateException if the database pool is too small for it
     */
    void start(Class<?> handler);

    /** Stops a handler. It claims no more messages. Running calls are asked to stop; after a limited time, their messages are released. */
    void stop(Class<?> handler);

    /**
     * Changes how many messages a handler processes at once, until it is deployed again. Running calls go on.
     *
     * @param concurrency 1 to 1000
     * @throws IllegalArgumentException if no such handler is deployed, or the number is out of range
     * @throws IllegalStateException if the database pool is too small for it
     */
    void setConcurrency(Class<?> handler, int concurrency);
}
