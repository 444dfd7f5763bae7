package trial;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.jsontype.NamedType;
import dev.lockstep.step.Json;

/** A module of the application configures the shared mapper after another has written a payload with it. */
public final class MapperChangesLate {
    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
    public interface Event {
    }

    public record Paid(int sum, String note) implements Event {
    }

    public static void main(String[] args) {
        ObjectMapper mapper = new ObjectMapper();
        Json.of("first", mapper);
        mapper.setDefaultPropertyInclusion(JsonInclude.Include.NON_NULL).registerSubtypes(new NamedType(Paid.class, "paid"));
        Json payload = Json.of(new Paid(1, null), mapper);
        System.out.println("= " + payload + " " + payload.as(Event.class, mapper));
    }
}
