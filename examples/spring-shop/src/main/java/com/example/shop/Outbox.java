package com.example.shop;

import java.time.Duration;
import java.util.List;
import org.gridspace.client.TypedSpace;
import org.gridspace.client.Write;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Moves committed orders from the database to the space, because the two share no transaction. */
@Component
class Outbox {
    private final JdbcClient database;
    private final TypedSpace space;

    Outbox(JdbcClient database, TypedSpace space) {
        this.database = database;
        this.space = space;
    }

    /** Runs in the caller's transaction. */
    void add(Order order) {
        database.sql("INSERT INTO outbox (id) VALUES (?)").param(order.id()).update();
    }

    @Scheduled(fixedDelay = 500)
    synchronized void relay() {
        for (List<Order> rows = oldestRows(); !rows.isEmpty(); rows = oldestRows()) {
            space.writeAll(rows.stream()
                    .map(order -> Write.of(order).once(order.id(), Duration.ofDays(7)))
                    .toList());
            delete(rows);
        }
    }

    private List<Order> oldestRows() {
        return database.sql(
                        "SELECT orders.* FROM outbox JOIN orders ON orders.id = outbox.id ORDER BY position LIMIT 1000")
                .query(Order.class)
                .list();
    }

    private void delete(List<Order> rows) {
        database.sql("DELETE FROM outbox WHERE id IN (:ids)")
                .param("ids", rows.stream().map(Order::id).toList())
                .update();
    }
}
