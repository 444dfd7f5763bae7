package com.example.shop;

import dev.lockstep.step.Expiry;
import dev.lockstep.step.Lockstep;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.step.Timer;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import java.time.Duration;

/** The orders of the shop. */
@ApplicationScoped
public class Orders {
    @PersistenceContext
    private EntityManager entities;
    @Inject
    private Lockstep lockstep;

    /**
     * Stores the order, the message about it and tomorrow's reminder: all of them or none.
     *
     * @throws dev.lockstep.step.StepRefusedException if an order with this id exists
     */
    @Transactional
    public void place(OrderPlaced order) {
        entities.persist(new ShopOrder(order.id(), order.customer(), order.total()));
        lockstep.apply(new Step()
            .once("shop-orders", order.id(), Expiry.NEVER)
            .push(Push.to("shop-orders", order).partition(order.customer()).transactionId(order.id()))
            .timer(Timer.schedule("shop-reminders", order.id(), Duration.ofDays(1), "reminder-" + order.id(), order)));
    }

    /** Whether there is such an order, and it is paid. */
    public boolean isPaid(String id) {
        ShopOrder order = entities.find(ShopOrder.class, id);
        return order != null && order.isPaid();
    }
}
