package dev.lockstep.platform.security;

import com.fasterxml.jackson.annotation.JsonRawValue;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.util.RawValue;
import dev.lockstep.platform.cell.ServerWide;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.ext.Provider;
import java.io.IOException;
import java.lang.annotation.Annotation;

/**
 * Removes payloads from the responses to callers that may not read them: all raw JSON, and what is marked as {@link Payload}. Such a field
 * is null, and {@code payloadAvailable} beside it is false. So a new route hides payloads without doing anything for it.
 */
@Provider
@ServerWide
@ApplicationScoped
public class PayloadFilter implements ContainerResponseFilter {
    private static final String HIDES = PayloadFilter.class.getName();
    private static final String AVAILABLE = "payloadAvailable";
    private static final ObjectMapper PLAIN = new ObjectMapper();
    private static final ObjectMapper JSON = new ObjectMapper()
        .registerModule(new SimpleModule().addSerializer(RawValue.class, new HiddenPayload<>()))
        .setAnnotationIntrospector(new WithoutPayloads());

    /** Hides the payloads in the response to this call, unless its queues turn out to be such that the caller gets them. */
    static void hidePayloads(ContainerRequestContext call, AccessControl.Admitted caller) {
        call.setProperty(HIDES, caller);
    }

    /** The JSON text of a response as this call may get it, for routes that keep their responses. */
    public static byte[] shown(ContainerRequestContext call, Object entity) throws JsonProcessingException {
        return hides(call) ? JSON.writeValueAsBytes(JSON.valueToTree(entity)) : PLAIN.writeValueAsBytes(entity);
    }

    /** Whether the response to this call has no payloads. */
    public static boolean hides(ContainerRequestContext call) {
        return call.getProperty(HIDES) instanceof AccessControl.Admitted caller && !caller.mayReadPayloads();
    }

    @Override
    public void filter(ContainerRequestContext call, ContainerResponseContext response) {
        // the routes that show figures have their text from shown
        boolean isText = response.getEntity() instanceof byte[];
        if (hides(call) && !isText && MediaType.APPLICATION_JSON_TYPE.isCompatible(response.getMediaType())) {
            // a tree, because two fields of an object may have the same payload, and it has one payloadAvailable
            response.setEntity(JSON.valueToTree(response.getEntity()), new Annotation[0], MediaType.APPLICATION_JSON_TYPE);
        }
    }

    private static final class HiddenPayload<T> extends JsonSerializer<T> {
        @Override
        public void serialize(T payload, JsonGenerator out, SerializerProvider provider) throws IOException {
            out.writeNull();
            out.writeBooleanField(AVAILABLE, false);
        }
    }

    private static final class HiddenText extends JsonSerializer<Object> {
        @Override
        public void serialize(Object text, JsonGenerator out, SerializerProvider provider) throws IOException {
            out.writeString(QuotesValues.HIDDEN);
        }
    }

    private static final class NotAvailable extends JsonSerializer<Object> {
        @Override
        public void serialize(Object available, JsonGenerator out, SerializerProvider provider) throws IOException {
            out.writeBoolean(false);
        }
    }

    private static final class WithoutPayloads extends JacksonAnnotationIntrospector {
        private static final long serialVersionUID = 1;

        @Override
        public Object findSerializer(Annotated field) {
            if (field.hasAnnotation(JsonRawValue.class) || field.hasAnnotation(Payload.class)) {
                return new HiddenPayload<>();
            }
            if (field.hasAnnotation(QuotesValues.class)) {
                return new HiddenText();
            }
            return field.getName().equals(AVAILABLE) ? new NotAvailable() : super.findSerializer(field);
        }
    }
}
