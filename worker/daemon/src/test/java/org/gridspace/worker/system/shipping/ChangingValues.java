package org.gridspace.worker.system.shipping;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.IntFunction;
import org.gridspace.task.GridCallable;
import org.jspecify.annotations.Nullable;

/** Creates, changes and reads values of several kinds, and gives them to tasks in captured variables or static fields. */
final class ChangingValues {
    /** The variables in which a task can get a value. A sandbox process warns only once about each. */
    static final List<String> VARIABLES = List.of("a", "b", "c", "d", "staticA", "staticB", "staticC", "staticD");

    /** Each creates a value from a number of units, which take a few hundred bytes each. */
    static final List<IntFunction<Object>> KINDS =
            List.of(units -> row(units * 32), units -> matrix(units, 32), ChangingValues::map, ChangingValues::model);

    private static @Nullable Object staticA;
    private static @Nullable Object staticB;
    private static @Nullable Object staticC;
    private static @Nullable Object staticD;

    private static final class Particle {
        private final long[] path = row(30);
        private boolean isCharged;
        private @Nullable String tag;
    }

    private record Model(List<Particle> particles) {}

    private ChangingValues() {}

    private static long[] row(int length) {
        return new Random(length).longs(length).toArray();
    }

    static long[][] matrix(int rows, int columns) {
        long[][] matrix = new long[rows][];
        Arrays.setAll(matrix, unused -> row(columns));
        return matrix;
    }

    private static Object map(int units) {
        Map<Integer, Object> map = new HashMap<>();
        for (int i = 0; i < units; i++) {
            map.put(i, row(30));
        }
        return map;
    }

    private static Object model(int units) {
        List<Particle> particles = new ArrayList<>();
        for (int i = 0; i < units; i++) {
            particles.add(new Particle());
        }
        return new Model(particles);
    }

    /** Returns the value inside the given number of arrays. */
    static Object nested(Object value, int depth) {
        return depth == 0 ? value : new Object[] {nested(value, depth - 1)};
    }

    /**
     * Makes one small change in place. The same call a second time undoes the change.
     *
     * @param place selects the change; 0 changes the start of an array or list, and -1 its end
     */
    @SuppressWarnings("unchecked")
    static void toggle(Object value, int place) {
        if (value instanceof long[] row) {
            row[Math.floorMod(place, row.length)] ^= 1L << place;
        } else if (value instanceof Object[] parts) {
            toggle(parts[Math.floorMod(place, parts.length)], place);
        } else if (value instanceof Model model) {
            toggle(model.particles().get(Math.floorMod(place, model.particles().size())), place);
        } else if (value instanceof Particle particle) {
            switch (Math.floorMod(place, 3)) {
                case 0 -> particle.isCharged = !particle.isCharged;
                case 1 -> particle.tag = particle.tag == null ? "tagged" : null;
                default -> toggle(particle.path, place);
            }
        } else if (place % 2 == 0) {
            ((Map<Object, Object>) value).compute("key " + place, (key, old) -> old == null ? key : null);
        } else {
            toggle(Objects.requireNonNull(((Map<?, ?>) value).get(Math.floorMod(place, 8))), place);
        }
    }

    private static long hash(@Nullable Object value) {
        if (value instanceof long[] row) {
            return Arrays.hashCode(row);
        } else if (value instanceof Object[] parts) {
            long hash = 1;
            for (Object part : parts) {
                hash = 1_000_003 * hash + hash(part);
            }
            return hash;
        } else if (value instanceof Model model) {
            return hash(model.particles().toArray());
        } else if (value instanceof Particle particle) {
            return hash(new Object[] {particle.path, particle.isCharged, String.valueOf(particle.tag)});
        } else if (value instanceof Map<?, ?> map) {
            long hash = 0;
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                hash += (2L * entry.getKey().hashCode() + 1) * hash(entry.getValue());
            }
            return hash;
        }
        return String.valueOf(value).hashCode();
    }

    /**
     * Puts a value into one of the {@link #VARIABLES}, and returns a task that reports the state of the value.
     *
     * @param place if not null, the task then {@linkplain #toggle changes} the value and also reports the new state
     */
    static GridCallable<String> task(int variable, Object value, @Nullable Integer place) {
        Object a = variable == 0 ? value : null;
        Object b = variable == 1 ? value : null;
        Object c = variable == 2 ? value : null;
        Object d = variable == 3 ? value : null;
        staticA = variable == 4 ? value : null;
        staticB = variable == 5 ? value : null;
        staticC = variable == 6 ? value : null;
        staticD = variable == 7 ? value : null;
        return () -> report(new @Nullable Object[] {a, b, c, d, staticA, staticB, staticC, staticD}, place);
    }

    /** Does the work of a {@link #task}, given the values of all variables. */
    static String report(@Nullable Object[] values, @Nullable Integer place) {
        StringBuilder report = new StringBuilder();
        for (Object each : values) {
            report.append(' ').append(hash(each));
            if (each != null && place != null) {
                toggle(each, place);
                report.append(" became ").append(hash(each));
            }
        }
        return report.toString();
    }
}
