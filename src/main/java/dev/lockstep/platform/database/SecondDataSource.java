package dev.lockstep.platform.database;

import dev.lockstep.internal.Causes;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** A transaction can have only one data source without XA. Servers report a second one as if it had no connection. */
@NullMarked
public final class SecondDataSource {
    /** What is wrong, and the remedy. */
    public static final String MESSAGE = "the transaction cannot take both jdbc/lockstep and another data source without XA: "
        + "use jdbc/lockstep for this work too, or give it a transaction of its own";

    /** Of WildFly and of Payara. */
    private static final List<String> REFUSALS = List.of("Resource was not enlisted", "already has 1 non-XA Resource");

    private SecondDataSource() {
    }

    /** Whether this is why a call failed in a transaction that an application takes part in. */
    public static boolean caused(Throwable thrown) {
        return Causes.of(thrown).anyMatch(cause -> REFUSALS.stream().anyMatch(String.valueOf(cause.getMessage())::contains));
    }
}
