package dev.lockstep.spring;

import java.net.URI;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.springframework.boot.autoconfigure.service.connection.ConnectionDetails;

/** Says where the server is if the property {@code lockstep.url} does not. The test kit has such a bean for the server that it starts. */
@NullMarked
@FunctionalInterface
public interface LockstepConnectionDetails extends ConnectionDetails {
    /** The server, or several nodes of one database. */
    List<URI> url();
}
