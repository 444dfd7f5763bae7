package dev.lockstep.worker;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.worker.spi.HandlerContext;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.MessageHandler;
import jakarta.transaction.Transactional;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.sql.SQLException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HandlerWarningsTest {
    static class Plain implements MessageHandler<String> {
        @Override
        public HandlerResult onMessage(String text, HandlerContext context) {
            return HandlerResult.completed();
        }
    }

    @Transactional
    static class OnClass extends Plain {
    }

    static class Inherited extends OnClass {
    }

    @Transactional
    @Retention(RetentionPolicy.RUNTIME)
    @interface Service {
    }

    @Service
    static class InStereotype extends Plain {
    }

    @Transactional(rollbackOn = SQLException.class)
    static class TooNarrow extends Plain {
    }

    @Transactional(rollbackOn = Exception.class, dontRollbackOn = InterruptedException.class)
    static class Excepted extends Plain {
    }

    @Transactional(Transactional.TxType.NOT_SUPPORTED)
    static class WithoutTransaction extends Plain {
    }

    static class OnMethod extends OnClass {
        @Override
        @Transactional(rollbackOn = Exception.class)
        public HandlerResult onMessage(String text, HandlerContext context) {
            return HandlerResult.completed();
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {OnClass.class, Inherited.class, InStereotype.class, TooNarrow.class, Excepted.class})
    void findsATransactionThatAnInterruptCommits(Class<?> handler) {
        assertTrue(HandlerWarnings.commitsAtAnInterrupt(handler));
    }

    @ParameterizedTest
    @ValueSource(classes = {Plain.class, WithoutTransaction.class, OnMethod.class})
    void leavesOtherHandlersAlone(Class<?> handler) {
        assertFalse(HandlerWarnings.commitsAtAnInterrupt(handler));
    }
}
