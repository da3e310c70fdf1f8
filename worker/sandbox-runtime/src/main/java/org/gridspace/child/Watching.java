package org.gridspace.child;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.zip.CRC32;
import org.gridspace.graph.ObjectGraph;
import org.gridspace.task.heap.SharedUse;
import org.jspecify.annotations.Nullable;

/**
 * Looks whether a task changes something that it has a copy of: a captured list, an array, a static field. On threads the program would see that, so it's told once what it won't. For one task, confined to its thread.
 */
final class Watching {
    private static final int MOST_BYTES = 8 << 20;
    private static final String REMEDY = ", of which each task has a copy: the program and other tasks don't see that."
            + " Return what the task has found instead, or share it (docs/from-a-thread-pool.md)";

    private final List<Watched> all = new ArrayList<>();

    /** Something that may change, and what it was like. */
    private static final class Watched {
        private final String label;
        private final Field field;
        private final @Nullable Object holder;
        private final long before;

        Watched(String label, Field field, @Nullable Object holder) {
            this.label = label;
            this.field = field;
            this.holder = holder;
            this.before = state(value());
        }

        @Nullable
        Object value() {
            try {
                return field.get(holder);
            } catch (IllegalAccessException e) {
                return null;
            }
        }
    }

    /**
     * What the task has captured.
     *
     * @param labels what to call these, in the order in which a lambda has them
     */
    void captured(@Nullable Object task, Object[] labels) {
        int next = 0;
        for (Field field : task == null ? new Field[0] : task.getClass().getDeclaredFields()) {
            if (!Modifier.isStatic(field.getModifiers()) && next < labels.length) {
                add(String.valueOf(labels[next++]), field, task);
            }
        }
    }

    /** A static field. */
    void add(String label, Field field, @Nullable Object holder) {
        try {
            field.setAccessible(true);
            all.add(new Watched(label, field, holder));
        } catch (RuntimeException e) {
            return; // it can't be looked at
        }
    }

    /** What to tell the program once the task has ended; null if nothing. Who returns more than a number may have put there what he has changed. */
    @Nullable
    String changes(@Nullable Object returned) {
        if (returned != null && !(returned instanceof Number) && !(returned instanceof Boolean)) {
            return null;
        }
        Set<String> changed = new HashSet<>();
        for (Watched each : all) {
            Object now = each.value();
            if (isForOthers(now) && state(now) != each.before) {
                changed.add(each.label);
            }
        }
        if (changed.isEmpty()) {
            return null;
        }
        return "This task changes ".concat(String.join(" and ", changed)).concat(REMEDY);
    }

    /** Whether threads leave things for one another in such objects: not in iterators, say, or in sources of random numbers. */
    private static boolean isForOthers(@Nullable Object value) {
        return value == null
                || value instanceof Collection
                || value instanceof Map
                || value instanceof CharSequence
                || value instanceof Number
                || value instanceof Boolean
                || value.getClass().isArray()
                || value.getClass().getName().startsWith("java.util.concurrent.atomic.")
                || value.getClass().getClassLoader() != null;
    }

    private static long state(@Nullable Object value) {
        Sum sum = new Sum();
        try {
            if (SharedUse.hasBegun()) {
                SharedEnd.lookAt(value, sum);
            } else {
                ObjectGraph.write(value, sum, Leaving.TASK);
            }
            return sum.crc.getValue();
        } catch (IOException | RuntimeException | StackOverflowError e) {
            return 0; // too large, or nothing that could be compared
        }
    }

    private static final class Sum extends OutputStream {
        private final CRC32 crc = new CRC32();
        private int bytes;

        @Override
        public void write(int b) throws IOException {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public void write(byte[] from, int offset, int length) throws IOException {
            bytes += length;
            if (bytes > MOST_BYTES) {
                throw new IOException("too much to be compared");
            }
            crc.update(from, offset, length);
        }
    }
}
