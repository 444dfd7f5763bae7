package dev.lockstep.platform.audit;

import jakarta.ws.rs.NameBinding;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Marks a route by which a person changes something. Each such change has an entry in the audit log, with the start of the request's body. */
@NameBinding
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface Audited {
    /** For a route that applications call all the time: only a call with the header {@code x-lockstep-audit: true} has an entry. */
    boolean onRequest() default false;
}
