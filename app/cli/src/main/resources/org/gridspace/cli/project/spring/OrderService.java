package myprogram;

import java.time.Duration;
import java.util.List;
import org.gridspace.client.Query;
import org.gridspace.client.TypedSpace;
import org.gridspace.client.Write;
import org.gridspace.spring.SpaceListener;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

@RestController
class OrderService {
    record NewOrder(String id, String customer) {}

    record Shipment(String order) {}

    private final TypedSpace space;

    OrderService(TypedSpace space) {
        this.space = space;
    }

    /** The order is on disk when this call returns. A repeated call writes nothing. */
    @PostMapping("/orders")
    void place(@RequestBody NewOrder order) {
        space.write(Write.of(order).once(order.id(), Duration.ofDays(7)));
    }

    /** The result replaces the order exactly once. After a crash the method can run again, so make its other effects idempotent. */
    @SpaceListener(threads = 8, oneAtATime = "customer")
    Shipment ship(NewOrder order) {
        return new Shipment(order.id());
    }

    @GetMapping("/shipments")
    List<Shipment> shipments() {
        return space.contents(Query.of(Shipment.class)).toList();
    }
}
