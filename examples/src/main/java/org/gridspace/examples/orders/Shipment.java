package org.gridspace.examples.orders;

/** A shipped order. */
record Shipment(String shop, String order) {}
