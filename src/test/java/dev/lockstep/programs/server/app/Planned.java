package dev.lockstep.programs.server.app;

import jakarta.ejb.ApplicationException;

/** The failure that a program asks for. */
@ApplicationException(rollback = true)
public class Planned extends RuntimeException {
    private static final long serialVersionUID = 1;

    Planned() {
        super("the program fails as planned", null, true, false);
    }
}
