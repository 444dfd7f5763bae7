package dev.lockstep.host.app;

import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Application;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Resources that do not protect themselves. */
@NullMarked
@ApplicationPath("api")
public class Api extends Application {
    @Path("/")
    @Produces("text/plain;charset=UTF-8")
    public static class Data {
        @GET
        @Path("gehälter")
        public String salaries() {
            return "secret";
        }

        @GET
        @Path("admin/users")
        public String users() {
            return "secret";
        }

        @GET
        @Path("names/{name}")
        public String name(@PathParam("name") String name, @QueryParam("q") @Nullable String query) {
            return name + " " + query;
        }

        @POST
        @Path("bytes")
        public String length(byte[] body) {
            return Integer.toString(body.length);
        }

        @POST
        @Path("list")
        public String size(List<Object> body) {
            return Integer.toString(body.size());
        }
    }
}
