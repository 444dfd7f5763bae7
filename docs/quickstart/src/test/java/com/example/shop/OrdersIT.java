package com.example.shop;

import static org.awaitility.Awaitility.await;

import jakarta.inject.Inject;
import java.io.File;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.UUID;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/** Runs inside the server, and calls the beans of the shop. */
@ArquillianTest
class OrdersIT {
    @Inject
    private Orders orders;

    @Deployment
    static WebArchive shop() {
        return ShrinkWrap.createFromZipFile(WebArchive.class, new File("target/shop.war"))
            .addPackages(true, "org.awaitility", "org.hamcrest");
    }

    @Test
    void theHandlerPaysAnOrder() {
        String id = "order-" + UUID.randomUUID();
        orders.place(new OrderPlaced(id, "ada", BigDecimal.TEN));

        await().atMost(Duration.ofSeconds(30)).pollInSameThread().until(() -> orders.isPaid(id));
    }
}
