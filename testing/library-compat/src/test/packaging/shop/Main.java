package shop;

import billing.Tax;
import com.example.parity.Pool;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.IntSupplier;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.oldlibrary.Tasks;
import org.partner.Discount;
import shop.config.Settings;

/** Submits plain and wrapped tasks that read static fields in several packages. Each task sees a new value. */
public class Main {
    public static void main(String[] args) throws Exception {
        String uri = System.getProperty("gridspace.uri");
        try (Grid grid = uri == null ? null : Grid.connect(uri)) {
            ExecutorService pool = grid == null ? Executors.newFixedThreadPool(2) : grid.executor("packaging");
            try {
                wrapped(pool);
                otherPackages(pool);
            } finally {
                pool.shutdown();
            }
        }
    }

    private static void wrapped(ExecutorService pool) throws Exception {
        Function<Integer, Integer> scale = Main::scale;
        CompletableFuture<Integer> four = CompletableFuture.completedFuture(4);
        print("plain", () -> pool.submit(() -> scale(4)).get());
        print("andThen", () -> four.thenApplyAsync(scale.andThen(n -> n + 2), pool).get());
        print("identity first", () -> four.thenApplyAsync(Function.<Integer>identity().andThen(scale), pool).get());
        int[] product = new int[1];
        print("callable", () -> pool.submit(Executors.callable(() -> product[0] = scale(4), product)).get()[0]);
        BinaryOperator<Integer> nearest = BinaryOperator.minBy(Comparator.comparing(n -> Math.abs(scale(n) - 9)));
        print("comparing", () -> four.thenCombineAsync(CompletableFuture.completedFuture(1), nearest, pool).get());
        print("library wrapper", () -> pool.submit(Tasks.checked(() -> scale(4))).get());
        Function<Integer, Integer> twice = scale.andThen(scale);
        print("map", () -> pool instanceof GridExecutor grid
                ? grid.map(List.of(1, 2), twice::apply).toList()
                : List.of(twice.apply(1), twice.apply(2)));
    }

    private static void otherPackages(ExecutorService pool) throws Exception {
        Tax.set(19);
        Discount.RATES.put("books", 7);
        IntSupplier discount = new Discount();
        print("unrelated method", () -> pool.submit(() -> Tax.add(100)).get());
        print("unrelated object", () -> pool.submit(() -> discount.getAsInt()).get());
        print("library", () -> Tasks.isIntact() && pool.submit(Tasks::isIntact).get());
    }

    private static int scale(int n) {
        return n * Settings.factor;
    }

    private static void print(String name, Callable<?> part) throws Exception {
        Settings.factor++;
        System.out.println(Pool.MARK + name + ": " + part.call());
    }
}
