package dev.lockstep.host.app;

import jakarta.jws.WebService;
import org.jspecify.annotations.NullMarked;

/** A service outside the Web Profile. */
@NullMarked
@WebService
public class Soap {
    public String greet(String name) {
        return "Hello " + name;
    }
}
