package myfirstprogram;

import java.util.List;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.Workers;

public class Launching {
    public static void main(String[] args) {
        try (Grid grid = Grid.launch(Workers.command("sh").slots(1).unconfined());
                GridExecutor pool = grid.executor("squares")) {
            System.out.println(pool.map(List.of(1, 2, 3).stream(), n -> n * n).toList());
        }
    }
}
