package dev.lockstep.jms.message;

import dev.lockstep.client.CallFailedException;
import dev.lockstep.internal.Causes;
import dev.lockstep.step.StepFailedException;
import dev.lockstep.step.StepRefusedException;
import jakarta.jms.IllegalStateException;
import jakarta.jms.IllegalStateRuntimeException;
import jakarta.jms.InvalidClientIDException;
import jakarta.jms.InvalidClientIDRuntimeException;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.InvalidDestinationRuntimeException;
import jakarta.jms.InvalidSelectorException;
import jakarta.jms.InvalidSelectorRuntimeException;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.JMSSecurityException;
import jakarta.jms.JMSSecurityRuntimeException;
import jakarta.jms.MessageFormatException;
import jakarta.jms.MessageFormatRuntimeException;
import jakarta.jms.MessageNotWriteableException;
import jakarta.jms.MessageNotWriteableRuntimeException;
import jakarta.jms.ResourceAllocationException;
import jakarta.jms.ResourceAllocationRuntimeException;
import jakarta.jms.TransactionRolledBackException;
import jakarta.jms.TransactionRolledBackRuntimeException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Translates between the exceptions of Lockstep, of the classic API and of the simplified API. */
@NullMarked
public final class Failures {
    /** Payara loads all applications, and then starts them one by one. Between the two, it says this to a caller of an EJB. */
    private static final String NOT_STARTED_ON_PAYARA = "Attempt to invoke when container is in Initializing";
    private static final Map<Class<?>, Unchecked> UNCHECKED = Map.of(
        IllegalStateException.class, IllegalStateRuntimeException::new,
        InvalidClientIDException.class, InvalidClientIDRuntimeException::new,
        InvalidDestinationException.class, InvalidDestinationRuntimeException::new,
        InvalidSelectorException.class, InvalidSelectorRuntimeException::new,
        JMSSecurityException.class, JMSSecurityRuntimeException::new,
        MessageFormatException.class, MessageFormatRuntimeException::new,
        MessageNotWriteableException.class, MessageNotWriteableRuntimeException::new,
        ResourceAllocationException.class, ResourceAllocationRuntimeException::new,
        TransactionRolledBackException.class, TransactionRolledBackRuntimeException::new);

    private interface Unchecked {
        JMSRuntimeException of(@Nullable String message, @Nullable String code, Throwable cause);
    }

    /** A call of the classic API with a result. */
    public interface Call<T> {
        T get() throws JMSException;
    }

    /** A call of the classic API. */
    public interface Action {
        void run() throws JMSException;
    }

    private Failures() {
    }

    /** Makes a call for the simplified API. */
    public static <T> T get(Call<T> call) {
        try {
            return call.get();
        } catch (JMSException e) {
            throw UNCHECKED.getOrDefault(e.getClass(), JMSRuntimeException::new).of(e.getMessage(), e.getErrorCode(), e);
        }
    }

    /** The same without a result. */
    public static void run(Action action) {
        get(() -> {
            action.run();
            return true;
        });
    }

    /** Whether a call has thrown this because Payara has loaded Lockstep, and is yet to start it. */
    public static boolean isBeforeStart(Throwable thrown) {
        return NOT_STARTED_ON_PAYARA.equals(thrown.getMessage());
    }

    /** For what a call of Lockstep has thrown. The error code is Lockstep's. */
    public static JMSException of(Exception thrown) {
        if (thrown instanceof JMSException known) {
            return known;
        }
        String code = code(thrown);
        String text = Objects.requireNonNullElse(thrown.getMessage(), thrown.toString());
        if (isBeforeStart(thrown)) {
            return because(new JMSException("Lockstep has not started yet. An application that sends or receives while it starts must come"
                + " after it: run asadmin set applications.application.lockstep.deployment-order=0, and restart the domain", code), thrown);
        }
        return because(switch (code) {
            case "http_401", "http_403", "unauthorized", "forbidden" -> new JMSSecurityException(text, code);
            case "queue_full", "limit_exceeded" -> new ResourceAllocationException(text, code);
            case "rejected_ack" -> new JMSException(text + ". A received message was aborted, its lease has expired, or an operator has"
                + " released or skipped it", code);
            default -> new JMSException(text, code);
        }, thrown);
    }

    /** Lockstep's refusal, if a failure is caused by a right that the token lacks on a queue. */
    public static Optional<JMSException> missingRight(Throwable failure) {
        return Causes.of(failure).filter(Exception.class::isInstance)
            .map(Exception.class::cast).filter(cause -> code(cause).equals("forbidden")).findFirst().map(Failures::of);
    }

    /** Whether a call has failed because the server did not answer, or stayed unavailable. */
    public static boolean isOutage(JMSException failure) {
        Throwable cause = failure.getCause();
        return cause instanceof StepFailedException
            || (cause instanceof CallFailedException failed && (failed.status() == 0 || failed.status() >= 502));
    }

    private static String code(Exception thrown) {
        if (thrown instanceof StepFailedException failed) {
            return failed.isOutcomeUnknown() ? "outcome_unknown" : failed.code();
        }
        if (thrown instanceof StepRefusedException refused) {
            return refused.code();
        }
        return thrown instanceof CallFailedException failed ? failed.code() : "internal";
    }

    /** Gives an exception its cause. */
    public static <E extends JMSException> E because(E failure, Exception cause) {
        failure.setLinkedException(cause);
        failure.initCause(cause);
        return failure;
    }
}
