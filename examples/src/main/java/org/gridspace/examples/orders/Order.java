package org.gridspace.examples.orders;

/** An order that waits for its payment. */
record Order(String shop, String id, String address) {}
