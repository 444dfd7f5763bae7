package dev.lockstep.worker.setup;

import jakarta.ejb.Stateless;
import org.jspecify.annotations.NullMarked;

/** Makes its JAR an EJB module. */
@NullMarked
@Stateless
public class EmptyEjb {
}
