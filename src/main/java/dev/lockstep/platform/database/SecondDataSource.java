package dev.lockstep.platform.database;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** A transaction can have only one data source without XA. Servers report a second one as if it had no connection. */
@NullMarked
public final class SecondDataSource {
    /** What is wrong, and the remedy. */
    public static final String MESSAGE = "the transaction cannot take both jdbc/lockstep and another data source without XA: "
        + "use jdbc/lockstep for this work too, or give it a transaction of its own";

    /** Of WildFly and of Payara. */
    private static final List<String> REFUSALS = List.of("Resource was not enlisted", "already has 1 non-XA Resource");
    /** The causes of an application's exception may form a circle. */
    private static final int MAX_CAUSES = 50;

    private SecondDataSource() {
    }

    /** Whether this is why a call failed in a transaction that an application takes part in. */
    public static boolean caused(Throwable thrown) {
        return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause).limit(MAX_CAUSES)
            .anyMatch(cause -> REFUSALS.stream().anyMatch(String.valueOf(cause.getMessage())::contains));
    }
}
