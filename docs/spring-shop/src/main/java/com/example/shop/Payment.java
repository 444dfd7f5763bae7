package com.example.shop;

import java.math.BigDecimal;
import java.util.UUID;

record Payment(UUID orderId, BigDecimal amount) {
}
