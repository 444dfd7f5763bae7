package dev.lockstep.model;

import dev.lockstep.model.History.Consumers;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.Tokens;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The server agrees with the model for a token that has rights on one queue alone, whatever a {@link Neighbour} tries. */
@ArquillianTest
@RunAsClient
@Tag("release")
class ModelWithRightsIT {
    private static final String SETTINGS = "WEB-INF/classes/META-INF/microprofile-config.properties";

    /** The further class gives it a deployment of its own. */
    @Deployment(testable = false)
    static WebArchive war() throws IOException {
        WebArchive war = LockstepArchive.with(Neighbour.class);
        try (InputStream usual = war.delete(SETTINGS).getAsset().openStream()) {
            return war.add(new StringAsset(new String(usual.readAllBytes(), StandardCharsets.UTF_8) + """

                lockstep.jwt.enabled=true
                lockstep.jwt.queue-roles=true
                lockstep.jwt.secret=""" + Tokens.SECRET), SETTINGS);
        }
    }

    @Test
    void pops() throws Exception {
        Histories.compare(Consumers.POPS, true, true);
    }
}
