package dev.lockstep.run;

import com.sun.jna.Library;
import com.sun.jna.Native;
import com.sun.jna.Pointer;
import org.jspecify.annotations.NullMarked;

/** Shells let background jobs of scripts ignore SIGINT, and Java keeps that. */
@NullMarked
final class Interrupts {
    private static final int SIGINT = 2;
    private static final int SIGTERM = 15;

    private Interrupts() {}

    /** Gives SIGINT the handler of SIGTERM. */
    static void heed() {
        try {
            Signals signals = Native.load("c", Signals.class);
            Pointer handler = signals.signal(SIGTERM, Pointer.NULL);
            signals.signal(SIGTERM, handler);
            signals.signal(SIGINT, handler);
        } catch (LinkageError noFolderForNativeCode) {
            // SIGTERM and Ctrl-C work without it
        }
    }

    /** The C library. */
    public interface Signals extends Library {
        /** Sets a handler and returns the previous one. */
        Pointer signal(int number, Pointer handler);
    }
}
