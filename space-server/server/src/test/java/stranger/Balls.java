package stranger;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.gridspace.grid.GridHandle;

/** A program that keeps objects of its own in a list of the JDK's, for all programs. */
public final class Balls {
    private Balls() {}

    private record Ball(int size) implements Serializable {}

    /** Asks for what is shared. */
    @FunctionalInterface
    public interface Names {
        GridHandle<ArrayList<?>> handle(Class<?> type, Supplier<ArrayList<?>> first);
    }

    /** Makes the list if there's none, and answers what is in it. */
    public static String play(Names names, int size) {
        return names.handle(ArrayList.class, () -> new ArrayList<>(List.of(new Ball(size))))
                .read(Object::toString);
    }
}
