package dev.lockstep.spring;

import java.net.URI;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.springframework.boot.autoconfigure.service.connection.ConnectionDetails;

/**
 * Supplies the server's address if the property {@code lockstep.url} is not set. The test kit provides such a bean for the server that it
 * starts.
 */
@NullMarked
@FunctionalInterface
public interface LockstepConnectionDetails extends ConnectionDetails {
    /** The server, or several nodes of one database. */
    List<URI> url();
}
