package dev.lockstep.delivery;

import dev.lockstep.platform.security.Caller;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** A client's pop, or an idle worker, that waits for a ready partition. It holds no thread and no connection. */
@NullMarked
final class WaitingPop {
    private final Caller caller;
    private final PopTarget target;
    private final PopRequest request;
    private final Consumer<Delivery> answer;
    private final boolean ofClient;
    private volatile boolean ended;

    private WaitingPop(Caller caller, PopTarget target, PopRequest request, Consumer<Delivery> answer, boolean ofClient) {
        this.caller = caller;
        this.target = target;
        this.request = request;
        this.answer = answer;
        this.ofClient = ofClient;
    }

    /** @param answer gets the delivery, once */
    static WaitingPop ofClient(Caller caller, PopTarget target, PopRequest request, Consumer<Delivery> answer) {
        return new WaitingPop(caller, target, request, answer, true);
    }

    /** @param whenReady starts a thread that claims for itself */
    static WaitingPop ofWorker(Caller caller, PopTarget target, PopRequest request, Runnable whenReady) {
        return new WaitingPop(caller, target, request, nothing -> whenReady.run(), false);
    }

    Caller caller() {
        return caller;
    }

    PopTarget target() {
        return target;
    }

    PopRequest request() {
        return request;
    }

    boolean isOfClient() {
        return ofClient;
    }

    /** The pop waits no longer. */
    void end() {
        ended = true;
    }

    boolean isEnded() {
        return ended;
    }

    void answer(Delivery delivery) {
        ended = true;
        answer.accept(delivery);
    }

    void answerNothing() {
        answer(Delivery.nothing(request));
    }
}
