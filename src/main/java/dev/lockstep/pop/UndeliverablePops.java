package dev.lockstep.pop;

import dev.lockstep.pop.UndeliverablePops.Released;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.NameBinding;
import jakarta.ws.rs.ext.Provider;
import jakarta.ws.rs.ext.WriterInterceptor;
import jakarta.ws.rs.ext.WriterInterceptorContext;
import java.io.IOException;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.stream.IntStream;

/** Releases the messages of a pop if its response cannot be written. */
@Provider
@Released
@ApplicationScoped
public class UndeliverablePops implements WriterInterceptor {
    /** Binds this interceptor to a resource. */
    @NameBinding
    @Target(ElementType.TYPE)
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Released {
    }

    /** A response that delivers messages. */
    public interface WithMessages {
        /** Releases the messages. */
        Runnable release();

        /** The number of messages of each pop that it answers. */
        IntStream popSizes();
    }

    @Override
    public void aroundWriteTo(WriterInterceptorContext response) throws IOException {
        try {
            response.proceed();
        } catch (IOException | RuntimeException e) {
            if (response.getEntity() instanceof WithMessages delivery) {
                delivery.release().run();
            }
            throw e;
        }
    }
}
