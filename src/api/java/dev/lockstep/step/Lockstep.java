package dev.lockstep.step;

/**
 * Applies steps for Java code in the same server. Get it with {@code @Inject}, or with {@code @EJB(lookup = Lockstep.JNDI_NAME)}. On
 * WildFly, the deployment must depend on the module {@code deployment.lockstep.war}, for {@code @Inject} with {@code services="import"}.
 *
 * <p>The caller is trusted: no token is needed, and the step belongs to the default tenant unless it names another one.
 *
 * <p>If the application has a default bean of this type, such as a producer or a fake, {@code @Inject} gets that one.
 * {@code Instance<Lockstep>} finds the server's bean only in an application that also has a plain {@code @Inject Lockstep}.
 */
public interface Lockstep {
    /** The name if Lockstep is deployed as {@code lockstep.war}. */
    String JNDI_NAME = "java:global/lockstep/Lockstep!dev.lockstep.step.Lockstep";

    /**
     * Applies a step: all of it or nothing.
     *
     * <p>Inside a JTA transaction the step joins it. Others see the step when that transaction commits; if it rolls back, the step is
     * undone. Several steps may join one transaction; each sees what the earlier ones wrote, and they can run into a deadlock, because each
     * keeps its locks. Without a transaction the step is committed when the call returns, and is repeated after a deadlock.
     *
     * <p>After a transaction's completion, as in an {@code AFTER_SUCCESS} observer, the step also commits by itself. In a transaction that
     * has timed out, it fails.
     *
     * <p>On Payara this needs a second connection of the pool after a flush of EclipseLink, or while the caller has a connection open. A
     * burst of such calls can exhaust the pool: use {@link #applyAtCommit}, or allow two connections for each request.
     *
     * <p>Whatever this method throws, the caller's transaction is marked for rollback. To decide on a failed precondition yourself, do not
     * make the {@link KeyOperation} required; its result then says whether it was applied.
     *
     * @throws StepRefusedException if the step is invalid or conflicts with what is stored
     * @throws StepFailedException if the database, or the connection to it, failed
     */
    StepResult apply(Step step);

    /**
     * Hands over a step that is applied just before the JTA transaction commits, so that it holds no lock while the caller works. All such
     * steps of a transaction take their locks together, in Lockstep's order, and are applied in the order of these calls. If one of them is
     * refused then, the transaction rolls back. Without a transaction this is {@link #apply}.
     *
     * @throws StepRefusedException if the step is invalid or needs what is paused; the transaction is marked for rollback
     */
    default void applyAtCommit(Step step) {
        apply(step);
    }

    /** Reads the status of jobs, and cancels them. A cancellation does not join the caller's transaction. */
    default Jobs jobs() {
        throw new UnsupportedOperationException("jobs");
    }
}
