package dev.lockstep.worker.setup;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import dev.lockstep.step.PayloadMapper;

/** The mapper of an application. */
public class SnakeCase implements PayloadMapper {
    @Override
    public ObjectMapper mapper(ObjectMapper standard) {
        return standard.setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE);
    }
}
