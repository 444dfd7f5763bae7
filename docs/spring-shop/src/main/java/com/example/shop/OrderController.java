package com.example.shop;

import java.math.BigDecimal;
import java.util.UUID;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

@RestController
class OrderController {
    private final Shop shop;
    private final OrderRepository orders;

    OrderController(Shop shop, OrderRepository orders) {
        this.shop = shop;
        this.orders = orders;
    }

    @PostMapping("/orders")
    ShopOrder place(@RequestParam String customer, @RequestParam BigDecimal total) {
        return shop.place(customer, total);
    }

    @GetMapping("/orders/{id}")
    ResponseEntity<ShopOrder> find(@PathVariable UUID id) {
        return ResponseEntity.of(orders.findById(id));
    }
}
