package dev.lockstep.ready;

import dev.lockstep.claim.Delivery;
import dev.lockstep.claim.PopRequest;
import dev.lockstep.claim.PopTarget;
import dev.lockstep.platform.security.Caller;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** A client's pop, or an idle worker, that waits for a ready partition. It holds no thread and no connection. */
@NullMarked
public final class WaitingPop {
    private enum Kind { POP, WATCHER, WORKER }

    private final Caller caller;
    private final PopTarget target;
    private final PopRequest request;
    private final Consumer<Delivery> answer;
    private final Consumer<RuntimeException> failure;
    private final Kind kind;
    private volatile boolean ended;
    private volatile CompletableFuture<Boolean> latestClaim = CompletableFuture.completedFuture(true);

    private WaitingPop(Caller caller, PopTarget target, PopRequest request, Consumer<Delivery> answer,
                       Consumer<RuntimeException> failure, Kind kind) {
        this.caller = caller;
        this.target = target;
        this.request = request;
        this.answer = answer;
        this.failure = failure;
        this.kind = kind;
    }

    /** Creates a pop that passes its delivery to {@code answer}. If it cannot keep waiting, it passes the reason to {@code failure}. */
    public static WaitingPop ofClient(Caller caller, PopTarget target, PopRequest request, Consumer<Delivery> answer,
                                      Consumer<RuntimeException> failure) {
        return new WaitingPop(caller, target, request, answer, failure, Kind.POP);
    }

    /** @param whenReady starts a thread that claims for itself */
    public static WaitingPop ofWorker(Caller caller, PopTarget target, PopRequest request, Runnable whenReady) {
        return new WaitingPop(caller, target, request, _ -> whenReady.run(), why -> whenReady.run(), Kind.WORKER);
    }

    /** A client that only wants to know when to pop. */
    public static WaitingPop ofWatcher(Caller caller, PopTarget target, PopRequest request, Runnable whenReady) {
        return new WaitingPop(caller, target, request, _ -> whenReady.run(), why -> whenReady.run(), Kind.WATCHER);
    }

    public Caller caller() {
        return caller;
    }

    public PopTarget target() {
        return target;
    }

    public PopRequest request() {
        return request;
    }

    public boolean isOfClient() {
        return kind != Kind.WORKER;
    }

    public boolean isWatcher() {
        return kind == Kind.WATCHER;
    }

    /** The pop waits no longer. */
    public void end() {
        ended = true;
    }

    public boolean isEnded() {
        return ended;
    }

    /** Runs a claim for this pop, unless it has ended. Returns false if the claim does. */
    public boolean claimUnlessEnded(BooleanSupplier claim) {
        CompletableFuture<Boolean> own = new CompletableFuture<>();
        // set before the check, so that whoever ends the pop either prevents this claim or sees it
        latestClaim = own;
        try {
            return ended || claim.getAsBoolean();
        } finally {
            own.complete(true);
        }
    }

    /** Completes when no claim can answer the pop any more. Call {@link #end} first. */
    public CompletableFuture<Boolean> claimEnded() {
        return latestClaim.copy();
    }

    public void answer(Delivery delivery) {
        ended = true;
        answer.accept(delivery);
    }

    public void fail(RuntimeException why) {
        ended = true;
        failure.accept(why);
    }

    public void answerNothing() {
        answer(Delivery.nothing(request));
    }
}
