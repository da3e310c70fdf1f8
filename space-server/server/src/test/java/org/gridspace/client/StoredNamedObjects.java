package org.gridspace.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.gridspace.grid.Grid;
import stranger.Goods.Place;
import stranger.Goods.Visits;

/** Creates and checks the named objects in the data of {@link StoredSpacesTest}. */
final class StoredNamedObjects {
    private static final Place PLACE = new Place("Elm Street", 7);
    private static final Map<String, Object> MAP = Map.of("number", 1L, "text", "zu spät €", "record", PLACE);

    private StoredNamedObjects() {}

    /** Leaves a kept object of each kind, and a shared object, in the space at a URI. Needs the Java agent. */
    public static void main(String[] args) {
        try (Grid grid = Grid.connect(args[0])) {
            grid.keep(grid.<String, Object>map("map")).putAll(MAP);
            grid.keep(grid.<String>queue("queue")).addAll(List.of("taken", "first", "second"));
            grid.<String>queue("queue").remove();
            grid.keep(grid.atomicLong("long")).addAndGet(42);
            grid.keep(grid.<Place>atomicReference("reference")).set(PLACE);
            Visits visits = grid.share("visits", Visits.class, Visits::new);
            visits.add("ada");
            visits.add("bob");
        }
    }

    /** Checks the kept objects that {@link #main} has left. */
    static void requireKept(Grid grid) {
        assertThat(Map.copyOf(grid.<String, Object>map("map"))).isEqualTo(MAP);
        assertThat(grid.<String>queue("queue").toArray()).containsExactly("first", "second");
        assertThat(grid.atomicLong("long").get()).isEqualTo(42);
        assertThat(grid.<Place>atomicReference("reference").get()).isEqualTo(PLACE);
    }

    /** Checks the shared object that {@link #main} has left. A handle needs no agent. */
    static void requireShared(Grid grid) {
        var visits = grid.handle("visits", Visits.class, Visits::new);
        assertThat(visits.<String>read(its -> its.count + " " + its.last)).isEqualTo("2 bob");
    }
}
