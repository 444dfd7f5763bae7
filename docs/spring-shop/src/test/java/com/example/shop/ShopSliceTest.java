package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.spring.LockstepRecording;
import dev.lockstep.spring.RecordedPushes;
import java.math.BigDecimal;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.data.jpa.test.autoconfigure.DataJpaTest;
import org.springframework.context.annotation.Import;

/** On H2, without a server. */
@DataJpaTest
@Import({Shop.class, LockstepRecording.class})
class ShopSliceTest {
    @Autowired
    private Shop shop;
    @Autowired
    private RecordedPushes pushes;

    @Test
    void anOrderAsksForItsPayment() {
        ShopOrder order = shop.place("ada", BigDecimal.TEN);

        assertThat(pushes.payloads("spring-payments", Payment.class)).containsExactly(new Payment(order.getId(), BigDecimal.TEN));
    }
}
