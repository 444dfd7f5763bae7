package com.example.shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.testkit.DeadLetter;
import dev.lockstep.testkit.TestedLockstep;
import java.io.File;
import java.net.URI;
import java.net.URL;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.UUID;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.arquillian.test.api.ArquillianResource;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Deploys the shop beside Lockstep, calls it over HTTP, and removes it at the end. */
@ArquillianTest
class ShopIT {
    @ArquillianResource
    private URL shop;
    private final String id = "order-" + UUID.randomUUID();
    private TestedLockstep lockstep;

    @Deployment(testable = false)
    static WebArchive shop() {
        return ShrinkWrap.createFromZipFile(WebArchive.class, new File("target/shop.war"));
    }

    @BeforeEach
    void connect() {
        lockstep = TestedLockstep.at(URI.create(shop.toString()).resolve(System.getProperty("lockstep.url", "/")));
    }

    @Test
    void paysAnOrderAndSendsItsReceipt() throws Exception {
        assertEquals(201, place("120.50"));
        assertEquals(List.of(), errorsOfPayment());
        lockstep.awaitCompleted("shop-receipts", "mail");

        assertEquals("true", send(HttpRequest.newBuilder(route("orders/" + id + "/paid"))).body());
        assertEquals(1, pushed("shop-receipts", "receipt-" + id));
    }

    @Test
    void placesAnOrderOnce() throws Exception {
        assertEquals(201, place("120.50"));
        assertEquals(409, place("99.00"));
        assertEquals(1, pushed("shop-orders", id));
    }

    @Test
    void remindsOfAnOrderThatIsNotPaid() throws Exception {
        place("0");
        assertEquals(List.of("nothing to pay"), errorsOfPayment());

        lockstep.fireTimer("shop-reminders", id);
        assertEquals(1, pushed("shop-reminders", "reminder-" + id));
    }

    /** awaitCompleted would also fail for the dead letter of another test. */
    private List<String> errorsOfPayment() {
        lockstep.awaitSettled("shop-orders", "payments");
        return lockstep.deadLetters("shop-orders").stream().filter(dead -> dead.transactionId().equals(id)).map(DeadLetter::error).toList();
    }

    private long pushed(String queue, String transactionId) {
        return lockstep.pushed(queue).stream().filter(message -> message.transactionId().equals(transactionId)).count();
    }

    private int place(String total) throws Exception {
        String order = "{\"id\": \"%s\", \"customer\": \"ada\", \"total\": %s}".formatted(id, total);
        return send(HttpRequest.newBuilder(route("orders")).header("Content-Type", "application/json").POST(BodyPublishers.ofString(order)))
            .statusCode();
    }

    private URI route(String path) {
        return URI.create(shop + path);
    }

    private static HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        return HttpClient.newHttpClient().send(request.build(), BodyHandlers.ofString());
    }
}
