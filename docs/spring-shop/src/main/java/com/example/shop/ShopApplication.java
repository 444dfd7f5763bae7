package com.example.shop;

import dev.lockstep.worker.spi.QueueDefinition;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

@SpringBootApplication
@QueueDefinition(name = "spring-receipts", options = {"ordered=false", "retryLimit=10"})
public class ShopApplication {
    public static void main(String[] arguments) {
        SpringApplication.run(ShopApplication.class, arguments);
    }
}
