package org.gridspace.sandbox.runtime;

import java.io.IOException;
import java.lang.reflect.Field;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.gridspace.graph.FieldReader;
import org.gridspace.travel.VariableUse;
import org.gridspace.travel.value.AttachedState;
import org.gridspace.travel.value.MutationDetector;
import org.gridspace.travel.value.ThreadLocalSlot;
import org.jspecify.annotations.Nullable;

/** Applies the {@link AttachedState} of each task of a process. Confined to the task thread. */
final class AttachedStateApplier {
    /** Limits the memory for a program that creates a thread-local variable for every task. */
    private static final int MAX_THREAD_LOCALS = 1024;

    /** The latest copy of each of the program's thread-local variables, with the least recently used first. */
    private final Map<UUID, ThreadLocal<?>> copies = new LinkedHashMap<>();

    /** The fields of each object that were null in the program when they were last sent. */
    private final Map<Object, Set<Field>> nullFields = new IdentityHashMap<>();

    private final @Nullable MutationDetector mutations;

    /** @param mutations null if tasks may change their copies */
    AttachedStateApplier(@Nullable MutationDetector mutations) {
        this.mutations = mutations;
    }

    /** Applies the states among the values of a task's static fields. */
    void apply(@Nullable Object[] values) throws IOException {
        for (Object each : values) {
            if (each instanceof AttachedState.ThreadValue state && state.holder() instanceof ThreadLocal<?> copy) {
                keepValue(copy, state);
            } else if (each instanceof AttachedState.FieldValue state && !state.isOmitted()) {
                set(state);
            }
        }
    }

    /** Makes the next task get the program's null in each field, in place of what a task has stored there. */
    void discardStoredValues() {
        nullFields.clear();
    }

    /** Gives a task's copy of a variable the inherited value, or else the value that the previous copy had. */
    @SuppressWarnings({"unchecked", "ReferenceEquality"}) // The value comes from a copy of the same variable.
    private void keepValue(ThreadLocal<?> copy, AttachedState.ThreadValue state) {
        ThreadLocal<?> previous = copies.remove(state.id());
        copies.put(state.id(), copy);
        if (copies.size() > MAX_THREAD_LOCALS) {
            copies.remove(copies.keySet().iterator().next());
        }
        ThreadLocalSlot earlier = previous == null || previous == copy ? null : ThreadLocalSlot.of(previous);
        if (previous != null && earlier != null) {
            previous.remove();
            ((ThreadLocal<@Nullable Object>) copy).set(earlier.value());
        }
        if (state.isInherited()) {
            ((ThreadLocal<@Nullable Object>) copy).set(state.value());
        }
    }

    /** Treats a field like a static field: while it stays null in the program, it keeps what a task has stored. */
    private void set(AttachedState.FieldValue state) throws IOException {
        Object holder = state.holder();
        if (holder == null) {
            return;
        }
        try {
            Field field = state.field();
            field.setAccessible(true);
            if (!staysNull(holder, field, state.value())) {
                field.set(holder, state.value());
                if (mutations != null && state.isWatched()) {
                    mutations.watch(state.description(), VariableUse.WRITE, new FieldReader(field), holder);
                }
            }
        } catch (ReflectiveOperationException e) {
            throw new IOException(
                    holder.getClass().getName()
                            + " in the sandbox differs from the class in the program; restart the program after rebuilding it",
                    e);
        }
    }

    private boolean staysNull(Object holder, Field field, @Nullable Object value) {
        Set<Field> fields = nullFields.get(holder);
        if (value != null) {
            if (fields != null) {
                fields.remove(field);
            }
            return false;
        }
        if (fields == null) {
            fields = new HashSet<>();
            nullFields.put(holder, fields);
        }
        return !fields.add(field);
    }
}
