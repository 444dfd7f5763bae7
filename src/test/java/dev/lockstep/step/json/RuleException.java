package dev.lockstep.step.json;

/** An application's own exception, in a package that is named like that of a mapper. */
public class RuleException extends Exception {
    private static final long serialVersionUID = 1;

    public RuleException(String message) {
        super(message);
    }
}
