package dev.lockstep.programs.server.app;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;

/** The CDI beans through which the container calls the body of a statement. */
public final class Boundaries {
    private Boundaries() {
    }

    @ApplicationScoped
    public static class Intercepted {
        @Transactional
        public void required(Runnable body) {
            body.run();
        }

        @Transactional(TxType.REQUIRES_NEW)
        public void requiresNew(Runnable body) {
            body.run();
        }

        @Transactional(TxType.NOT_SUPPORTED)
        public void notSupported(Runnable body) {
            body.run();
        }
    }

    public record InProgress(Runnable body) {
    }

    public record BeforeCompletion(Runnable body) {
    }

    public record AfterSuccess(Runnable body) {
    }

    public record AfterFailure(Runnable body) {
    }

    @ApplicationScoped
    public static class Observers {
        void inProgress(@Observes InProgress event) {
            event.body().run();
        }

        void beforeCompletion(@Observes(during = TransactionPhase.BEFORE_COMPLETION) BeforeCompletion event) {
            event.body().run();
        }

        void afterSuccess(@Observes(during = TransactionPhase.AFTER_SUCCESS) AfterSuccess event) {
            event.body().run();
        }

        void afterFailure(@Observes(during = TransactionPhase.AFTER_FAILURE) AfterFailure event) {
            event.body().run();
        }
    }
}
