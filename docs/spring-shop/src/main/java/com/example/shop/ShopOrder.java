package com.example.shop;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import java.math.BigDecimal;
import java.util.UUID;

@Entity
public class ShopOrder {
    @Id
    @GeneratedValue
    private UUID id;
    private String customer;
    private BigDecimal total;
    private BigDecimal paid = BigDecimal.ZERO;

    protected ShopOrder() {
    }

    ShopOrder(String customer, BigDecimal total) {
        this.customer = customer;
        this.total = total;
    }

    void pay(BigDecimal amount) {
        paid = paid.add(amount);
    }

    public UUID getId() {
        return id;
    }

    public String getCustomer() {
        return customer;
    }

    public BigDecimal getTotal() {
        return total;
    }

    public BigDecimal getPaid() {
        return paid;
    }
}
