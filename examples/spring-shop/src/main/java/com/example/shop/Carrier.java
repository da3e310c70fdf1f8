package com.example.shop;

import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Stands for a carrier's web service. As with an idempotency key, booking an order again returns its first parcel. */
@Component
class Carrier {
    private final JdbcClient database;

    Carrier(JdbcClient database) {
        this.database = database;
    }

    long book(String order) {
        database.sql(
                        "INSERT INTO parcels (order_id) SELECT :order WHERE NOT EXISTS (SELECT 1 FROM parcels WHERE order_id = :order)")
                .param("order", order)
                .update();
        return database.sql("SELECT number FROM parcels WHERE order_id = ?")
                .param(order)
                .query(Long.class)
                .single();
    }
}
