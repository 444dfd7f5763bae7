package dev.lockstep.install;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OwnCodeTest {
    private final OwnCode code = new OwnCode();

    @ParameterizedTest
    @CsvSource({"com/example/web, com.example.model, com.google.common", "shop/web, shop.model, lombok",
        "io/github/ada/web, io.github.ada.model, io.github.resilience4j", "uk/co/acme/web, uk.co.acme.model, uk.co.jemos"})
    void knowsTheApplicationByTheBeginningOfItsPackages(String folder, String own, String library) {
        code.add("shop.war/WEB-INF/classes/" + folder + "/Page.class", false);

        assertEquals(Set.of(own), code.among(Set.of(own, library, "")));
    }

    @Test
    void takesNoJarOfAnEarForTheApplicationsButThatOfItsBeans() {
        code.add("beans.jar/com/example/MailBean.class", true);
        code.add("guava.jar/com/google/common/Table.class", false);
        code.add("lib/pool.jar/org/messaginghub/Pool.class", true);

        assertEquals(Set.of("com.example.model"), code.among(Set.of("com.example.model", "com.google.common", "org.messaginghub")));
    }
}
