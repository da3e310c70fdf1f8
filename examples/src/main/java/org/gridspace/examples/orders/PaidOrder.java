package org.gridspace.examples.orders;

/** An order that waits to be shipped. */
record PaidOrder(String shop, String id, String address) {
    /** Runs in a worker's sandbox. */
    Shipment ship() {
        if (address.isEmpty()) {
            throw new IllegalArgumentException("the address is empty");
        }
        return new Shipment(shop, id);
    }
}
