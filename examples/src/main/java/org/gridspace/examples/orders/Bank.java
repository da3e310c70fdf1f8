package org.gridspace.examples.orders;

import java.io.IOException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Simulates a payment service that fails the first request for one order. Thread-safe. */
final class Bank {
    private final String unluckyOrder;
    private final Set<String> requested = ConcurrentHashMap.newKeySet();

    Bank(String unluckyOrder) {
        this.unluckyOrder = unluckyOrder;
    }

    /** Charges an order. A real service must ignore a repeated request, because a handler can run more than once. */
    PaidOrder charge(Order order) throws IOException {
        if (requested.add(order.id()) && order.id().equals(unluckyOrder)) {
            throw new IOException("the bank did not answer");
        }
        return new PaidOrder(order.shop(), order.id(), order.address());
    }
}
