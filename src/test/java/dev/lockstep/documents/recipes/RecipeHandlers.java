package dev.lockstep.documents.recipes;

import dev.lockstep.worker.spi.HandlerDeployment;
import jakarta.enterprise.context.ApplicationScoped;

/** Registers the handlers of this package. */
@ApplicationScoped
public class RecipeHandlers extends HandlerDeployment {
    public void throttleWebhooks() {
        setConcurrency(WebhookHandler.class, 1);    // or stop(…) and start(…)
    }
}
