import com.example.parity.Pool;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.gridspace.client.Query;
import org.gridspace.client.RemovedFields;
import org.gridspace.client.TypedSpace;
import org.gridspace.grid.Grid;

/** Writes orders for each version of this program, and consumes its own. The test fills in the capital words. */
public class Shop {
    ITEM_DECLARATION

    record Order(int forVersion, List<Item> items) {}

    public static void main(String[] args) throws Exception {
        try (Grid grid = Grid.connect(System.getProperty("gridspace.uri"))) {
            TypedSpace space = grid.typedSpace();
            Set<String> seen = new ConcurrentSkipListSet<>();
            var left = new CountDownLatch(60);
            try (var consumer = space.consume(Query.of(Order.class).where("forVersion").is(VERSION), 2, order -> {
                order.items().forEach(item -> seen.add(item.toString()));
                left.countDown();
                return List.of();
            })) {
                for (int i = 0; i < 60; i++) {
                    space.write(new Order(i % 3, List.of(NEW_ITEM, NEW_ITEM)), TypedSpace.FOREVER);
                }
                left.await(2, TimeUnit.MINUTES);
            }
            System.out.println(Pool.MARK + "items: " + seen);
            System.out.println(Pool.MARK + "left: " + left.getCount() + ", dead: " + space.dead(Query.of(Order.class)).count());
        }
    }
}
