package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.TestedLockstep;
import java.math.BigDecimal;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;

@SpringBootTest
class ShopTest {
    @Autowired
    private Shop shop;
    @Autowired
    private OrderRepository orders;
    @Autowired
    private JdbcClient jdbc;
    @Autowired
    private TransactionTemplate transactions;
    @Autowired
    private TestedLockstep lockstep;

    @BeforeEach
    void resetLockstep() {
        lockstep.reset();
    }

    @Test
    void anOrderIsPaidAndGetsAReceipt() {
        UUID id = shop.place("ada", new BigDecimal("12.50")).getId();

        lockstep.awaitCompleted("spring-payments", null);
        lockstep.awaitCompleted("spring-receipts", null);
        assertThat(receipts(id)).containsExactly(new BigDecimal("12.50"));
        assertThat(orders.findById(id).orElseThrow().getPaid()).isEqualTo("12.50");
    }

    @Test
    void anOrderThatIsRolledBackLeavesNoMessage() {
        transactions.executeWithoutResult(transaction -> {
            shop.place("bob", BigDecimal.ONE);
            transaction.setRollbackOnly();
        });
        UUID next = shop.place("bob", BigDecimal.TEN).getId();

        lockstep.awaitCompleted("spring-payments", null);
        lockstep.awaitCompleted("spring-receipts", null);
        assertThat(receipts(next)).hasSize(1);
        assertThat(lockstep.pushed("spring-payments")).filteredOn(message -> message.partition().equals("bob")).hasSize(1);
    }

    private List<BigDecimal> receipts(UUID order) {
        return jdbc.sql("select amount from shop_receipt where order_id = ?").param(order).query(BigDecimal.class).list();
    }
}
