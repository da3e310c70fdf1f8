package org.gridspace.task.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.gridspace.testkit.TransformingClassLoader;
import org.junit.jupiter.api.Test;

/**
 * Tests that keys hash the same in every process. A second class loader simulates another process, in which enum
 * constants have different hash codes.
 */
class KeyHashTest {
    /** Typical map keys. Each class loader that defines this class creates new enum constants. */
    public static final class Keys {
        private static final class Paint {
            private final Colour colour;
            private final int litres;

            Paint(Colour colour, int litres) {
                this.colour = colour;
                this.litres = litres;
            }

            @Override
            public boolean equals(Object other) {
                return other instanceof Paint that && colour == that.colour && litres == that.litres;
            }

            @Override
            public int hashCode() {
                return Objects.hash(colour, litres);
            }
        }

        private record Reordered(Object hue, int litres, String name, String note) {
            @Override
            public boolean equals(Object other) {
                return other instanceof Reordered that && hue == that.hue && name.equals(that.name);
            }

            @Override
            public int hashCode() {
                return Objects.hash(name, hue);
            }
        }

        private record Colour(Thread.State state, Object hue) {}

        private Keys() {}

        /** Returns keys that are equal in all processes, provided that {@code hue} is. */
        public static List<Object> of(Object hue) {
            var colour = new Colour(Thread.State.NEW, hue);
            return List.of(
                    hue,
                    colour,
                    new Colour(null, List.of(hue)),
                    new Paint(colour, 3),
                    new Reordered(hue, 3, "wall", null),
                    hue.getClass(),
                    new Colour(null, hue.getClass()),
                    List.of(1, colour),
                    Set.of(colour),
                    Map.of(hue, colour),
                    Optional.of(colour));
        }
    }

    /** An enum that is used in keys. */
    public enum Hue {
        RED,
        GREEN
    }

    private record Point(int x, double y, String name) {}

    private record Loose(String name, int visits) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Loose that && name.equalsIgnoreCase(that.name);
        }

        @Override
        public int hashCode() {
            return name.toLowerCase(java.util.Locale.ROOT).hashCode();
        }
    }

    private record ByOrdinal(Hue hue, String name) {
        @Override
        public boolean equals(Object other) {
            return other instanceof ByOrdinal that && hue == that.hue && name.equals(that.name);
        }

        @Override
        public int hashCode() {
            return 31 * name.hashCode() + hue.ordinal();
        }
    }

    private record Holder(Object part) {}

    private static List<Integer> hashes(Object hue) {
        List<Integer> hashes = new ArrayList<>();
        Keys.of(hue).forEach(key -> hashes.add(KeyHash.of(key)));
        return hashes;
    }

    @Test
    void of_constantsAtAnyDepth_isTheSameInAnotherProcess() throws Exception {
        Object elsewhere =
                new TransformingClassLoader(Hue.class, code -> code).load().getEnumConstants()[0];

        assertThat(elsewhere.hashCode()).isNotEqualTo(Hue.RED.hashCode());
        assertThat(hashes(elsewhere)).isEqualTo(hashes(Hue.RED)).isNotEqualTo(hashes(Hue.GREEN));
    }

    @Test
    void of_keysWithoutConstants_isWhatItWasBefore() {
        List.of("a", 7L, new Point(1, 2.5, "p"), new Loose("A", 1), List.of(1, 2), Set.of("x"), Map.of("a", 1))
                .forEach(key -> assertThat(KeyHash.of(key)).isEqualTo(key.hashCode()));
    }

    @Test
    void of_keyWithAConstantAndAStableHash_isWhatItWasBefore() {
        var key = new ByOrdinal(Hue.GREEN, "a");

        assertThat(KeyHash.of(key)).isEqualTo(key.hashCode());
    }

    @Test
    void requireFindable_identityHashAtAnyDepth_isRefused() {
        for (Object part : List.of(new int[1], new Object(), new StringBuilder())) {
            for (Object key : List.of(part, List.of(part), Set.of(part), Optional.of(part), new Holder(part))) {
                assertThatThrownBy(() -> KeyHash.requireFindable(key))
                        .hasMessageContainingAll(part.getClass().getTypeName(), "hashCode");
            }
        }
        Keys.of(Hue.RED).forEach(KeyHash::requireFindable);
    }

    @Test
    void of_equalKeysOfARecordWithItsOwnEquals_isEqual() {
        assertThat(KeyHash.of(new Loose("A", 1))).isEqualTo(KeyHash.of(new Loose("a", 2)));
    }
}
