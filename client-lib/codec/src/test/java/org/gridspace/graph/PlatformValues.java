package org.gridspace.graph;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Values of the JDK as programs have them in hand, each with what must be the same about its copy. */
final class PlatformValues {
    /** @param view what is compared: the value itself, if it can be */
    record Value(String name, Object object, Function<Object, Object> view) {
        @Override
        public String toString() {
            return name;
        }
    }

    private static final List<Value> ALL = new ArrayList<>();

    interface Making<T> {
        T make() throws Exception;
    }

    record Point(int x, String label) {}

    record Pair<A, B>(A first, B second) {}

    enum Level {
        LOW,
        HIGH {
            @Override
            public String toString() {
                return "high";
            }
        }
    }

    private PlatformValues() {}

    static <T> void add(String name, Making<T> making) {
        add(name, making, value -> value);
    }

    @SuppressWarnings("unchecked")
    static <T> void add(String name, Making<T> making, Function<T, Object> view) {
        try {
            ALL.add(new Value(name, making.make(), (Function<Object, Object>) (Function<?, ?>) view));
        } catch (Exception e) {
            throw new IllegalStateException(name, e);
        }
    }

    static synchronized List<Value> all() {
        if (ALL.isEmpty()) {
            PlainValues.addAll();
            CollectionValues.addAll();
            LiveValues.addAll();
        }
        return ALL;
    }
}
