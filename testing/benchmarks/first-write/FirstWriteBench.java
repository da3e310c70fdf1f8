import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import org.gridspace.client.TypedSpace;
import org.gridspace.grid.Grid;
import org.gridspace.grid.LocalOptions;

/** Prints the milliseconds from the start of the JVM to the end of its first write. The argument is a folder, or a kind of grid. */
public final class FirstWriteBench {
    record Order(int id) {}

    private FirstWriteBench() {}

    public static void main(String[] args) {
        try (Grid grid = open(args[0])) {
            grid.typedSpace().write(new Order(1), TypedSpace.FOREVER);
            long millis = System.currentTimeMillis();
            System.out.println(millis - ManagementFactory.getRuntimeMXBean().getStartTime());
        }
    }

    private static Grid open(String place) {
        return switch (place) {
            case "in-process" -> Grid.inProcess();
            case "local" -> Grid.local(1);
            default -> Grid.local(LocalOptions.builder().data(Path.of(place)).build());
        };
    }
}
