package dev.lockstep.step;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.AnnotatedMethod;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import org.jspecify.annotations.NullMarked;

/** Leaves out what {@code JsonbTransient} hides from a response. It is only for writing, because stored messages may have the property. */
@NullMarked
final class JsonbTransients extends JacksonAnnotationIntrospector {
    private static final long serialVersionUID = 1;

    @Override
    public boolean hasIgnoreMarker(AnnotatedMember member) {
        // on a setter, the annotation only keeps JSON-B from reading the property
        boolean isSetter = member instanceof AnnotatedMethod method && method.getParameterCount() > 0;
        return super.hasIgnoreMarker(member) || (!isSetter && !member.hasAnnotation(JsonProperty.class)
            && member.getAnnotated() != null && ForeignMappings.isTransient(member.getAnnotated()));
    }
}
