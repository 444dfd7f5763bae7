package com.example.shop;

import dev.lockstep.step.Push;
import dev.lockstep.step.Timer;
import dev.lockstep.worker.spi.HandlerContext;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.MessageHandler;
import dev.lockstep.worker.spi.QueueHandler;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;

/** Records the payment of each order. The ack of the message, the payment, the receipt and the end of the reminder are one commit. */
@ApplicationScoped
@QueueHandler(queue = "shop-orders", group = "payments")
public class PaymentHandler implements MessageHandler<OrderPlaced> {
    @PersistenceContext
    private EntityManager entities;

    @Override
    public HandlerResult onMessage(OrderPlaced order, HandlerContext context) {
        if (order.total().signum() <= 0) {
            return HandlerResult.deadLetter("nothing to pay");
        }
        entities.find(ShopOrder.class, order.id()).pay();
        context.timer(Timer.cancel("shop-reminders", order.id()));
        context.push(Push.to("shop-receipts", order).partition(order.customer()).transactionId("receipt-" + order.id()));
        return HandlerResult.completed();
    }
}
