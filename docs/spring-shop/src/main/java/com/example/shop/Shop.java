package com.example.shop;

import dev.lockstep.spring.LockstepListener;
import dev.lockstep.spring.LockstepTemplate;
import java.math.BigDecimal;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** No method checks whether it has run before: each commits together with its message. */
@Service
public class Shop {
    private final OrderRepository orders;
    private final JdbcClient jdbc;
    private final LockstepTemplate lockstep;

    Shop(OrderRepository orders, JdbcClient jdbc, LockstepTemplate lockstep) {
        this.orders = orders;
        this.jdbc = jdbc;
        this.lockstep = lockstep;
    }

    @Transactional
    public ShopOrder place(String customer, BigDecimal total) {
        ShopOrder order = orders.save(new ShopOrder(customer, total));
        lockstep.push("spring-payments", new Payment(order.getId(), total), push -> push.partition(customer));
        return order;
    }

    @LockstepListener(queue = "spring-payments", concurrency = "4")
    void pay(Payment payment) {
        orders.findById(payment.orderId()).orElseThrow().pay(payment.amount());
        lockstep.push("spring-receipts", payment);
    }

    @LockstepListener(queue = "spring-receipts", concurrency = "2")
    void writeReceipt(Payment payment) {
        jdbc.sql("insert into shop_receipt (order_id, amount) values (?, ?)").params(payment.orderId(), payment.amount()).update();
    }
}
