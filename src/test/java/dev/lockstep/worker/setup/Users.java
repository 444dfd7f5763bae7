package dev.lockstep.worker.setup;

import com.fasterxml.jackson.annotation.JsonIgnore;
import jakarta.json.bind.annotation.JsonbProperty;
import jakarta.json.bind.annotation.JsonbTransient;
import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Application;
import jakarta.ws.rs.core.MediaType;
import java.util.List;

/** A resource that relies on JSON-B, in an application that also has an annotation of Jackson. */
@Path("users")
public class Users {
    @ApplicationPath("api")
    public static class Api extends Application {
    }

    public static class Exposed {
        public String name = "Ada";
        @JsonbTransient
        public String passwordHash = "hash";
    }

    public record Payment(@JsonbProperty("amount_cents") long cents) {
    }

    public static class User {
        public String name = "Bob";
        private transient String passwordHash;

        public String passwordHash() {
            return passwordHash;
        }

        @JsonbTransient
        @JsonIgnore
        public String getSalt() {
            return "salt";
        }

        public User() {
            passwordHash = "hash";
        }
    }

    @GET
    @Produces(MediaType.APPLICATION_JSON)
    public List<Object> all() {
        return List.of(new Exposed(), new User());
    }
}
