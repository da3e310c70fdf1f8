package com.example.shop;

import java.time.Duration;
import java.util.Optional;
import org.gridspace.client.Query;
import org.gridspace.client.TypedSpace;
import org.gridspace.client.Write;
import org.gridspace.spring.SpaceListener;
import org.springframework.stereotype.Component;

@Component
class Shipping {
    private final Carrier carrier;
    private final TypedSpace space;

    Shipping(Carrier carrier, TypedSpace space) {
        this.carrier = carrier;
        this.space = space;
        space.limit(Order.class, 50, Duration.ofSeconds(1)); // what the carrier allows all instances together
    }

    @SpaceListener(threads = 8, oneAtATime = "customer")
    Write ship(Order order) {
        long parcel = carrier.book(order.id());
        return Write.of(new Shipment(order.id(), parcel)).lease(Duration.ofDays(30));
    }

    Optional<Shipment> find(String order) throws InterruptedException {
        return space.read(Query.of(Shipment.class).where("order").is(order), Duration.ZERO);
    }
}
