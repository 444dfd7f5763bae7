package trial;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import dev.lockstep.step.Json;
import java.math.BigDecimal;
import java.util.List;
import org.json.JSONObject;

/** A mapper writes an org.json object. Its copy is complete, but each instance of its module has another id. */
public final class MapperWithUnnamedModule {
    static final class MoneyMapper extends ObjectMapper {
        MoneyMapper() {
            registerModule(new SimpleModule().addSerializer(BigDecimal.class, ToStringSerializer.instance));
        }

        @Override
        public ObjectMapper copy() {
            return new MoneyMapper();
        }
    }

    public static void main(String[] args) {
        System.out.println("= " + Json.of(List.of(new BigDecimal("1.50"), new JSONObject().put("order", 7)), new MoneyMapper()));
    }
}
