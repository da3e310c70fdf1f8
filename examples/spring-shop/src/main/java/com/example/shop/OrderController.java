package com.example.shop;

import org.gridspace.spring.SpaceOutbox;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

@RestController
class OrderController {
    private static final long CREDIT_CENTS = 100_000;

    private final JdbcClient database;
    private final SpaceOutbox outbox;
    private final Shipping shipping;

    OrderController(JdbcClient database, SpaceOutbox outbox, Shipping shipping) {
        this.database = database;
        this.outbox = outbox;
        this.shipping = shipping;
    }

    /** Stores an order. If the credit check fails, the transaction rolls back, and nothing is shipped. */
    @PostMapping("/orders")
    @ResponseStatus(HttpStatus.ACCEPTED)
    @Transactional
    void place(@RequestBody Order order) {
        if (order.id() == null || order.customer() == null) {
            throw new ResponseStatusException(HttpStatus.BAD_REQUEST, "an order needs an id and a customer");
        }
        database.sql("INSERT INTO orders VALUES (:id, :customer, :cents)")
                .paramSource(order)
                .update();
        outbox.write(order);
        if (order.cents() > CREDIT_CENTS) {
            throw new ResponseStatusException(HttpStatus.PAYMENT_REQUIRED, "the order exceeds the credit limit");
        }
    }

    /** A client that has got no answer repeats its call. The order is then already stored. */
    @ExceptionHandler(DuplicateKeyException.class)
    @ResponseStatus(HttpStatus.ACCEPTED)
    void alreadyPlaced() {}

    @GetMapping("/orders/{id}/shipment")
    ResponseEntity<Shipment> shipment(@PathVariable String id) throws InterruptedException {
        return ResponseEntity.of(shipping.find(id));
    }
}
