package com.example.billing;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/** Starts the billing service. */
@SpringBootApplication
@SuppressWarnings("checkstyle:HideUtilityClassConstructor") // Spring creates an instance
public class BillingApplication {
    public static void main(String[] args) {
        SpringApplication.run(BillingApplication.class, args);
    }
}
