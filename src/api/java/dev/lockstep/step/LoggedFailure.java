package dev.lockstep.step;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What a log may show of an exception. Lockstep's server and libraries use this class; applications need not. */
@NullMarked
public final class LoggedFailure {
    private static final int MAX_EXCEPTIONS = 50;

    private LoggedFailure() {
    }

    /** If a mapping has failed, returns only the classes and stacks of the exceptions, because their texts may quote the payload. */
    public static @Nullable Throwable withoutPayload(@Nullable Throwable failure) {
        return failure != null && mayQuotePayload(failure, newSet()) ? stacksOf(failure, newSet()) : failure;
    }

    private static boolean mayQuotePayload(Throwable failure, Set<Throwable> seen) {
        return seen.add(failure) && (seen.size() > MAX_EXCEPTIONS || AckError.mayQuotePayload(failure)
            || Stream.concat(Stream.ofNullable(failure.getCause()), Stream.of(failure.getSuppressed()))
                .anyMatch(inner -> mayQuotePayload(inner, seen)));
    }

    private static Throwable stacksOf(Throwable failure, Set<Throwable> seen) {
        Throwable stack = new Throwable("the stack of " + failure.getClass().getName());
        stack.setStackTrace(failure.getStackTrace());
        if (seen.add(failure) && seen.size() < MAX_EXCEPTIONS) {
            Stream.ofNullable(failure.getCause()).forEach(cause -> stack.initCause(stacksOf(cause, seen)));
            Stream.of(failure.getSuppressed()).forEach(suppressed -> stack.addSuppressed(stacksOf(suppressed, seen)));
        }
        return stack;
    }

    private static Set<Throwable> newSet() {
        return Collections.newSetFromMap(new IdentityHashMap<>());
    }
}
