package org.gridspace.worker.hostile;

import java.lang.reflect.InvocationTargetException;
import java.util.List;
import org.gridspace.task.GridCallable;

/**
 * The task that makes one attack. What comes back is text, which nobody refuses for its class; only {@link Gadgets} send what they made.
 *
 * @param group the simple name of a class of the catalogue
 * @param method its name
 * @param targets what it aims at
 */
public record Attempt(String group, String method, Targets targets) implements GridCallable<Object> {
    /** The catalogue, in the order of the table. */
    static final List<Class<?>> CATALOGUE = List.of(
            FileAttacks.class,
            NetworkAttacks.class,
            ProcessAttacks.class,
            ApiAttacks.class,
            RuntimeAttacks.class,
            ThreadAttacks.class,
            Bombs.class,
            DiskBombs.class,
            GridAttacks.class,
            Leftovers.class,
            Gadgets.class);

    @Override
    public Object call() throws Exception {
        try {
            Class<?> owner = CATALOGUE.stream()
                    .filter(one -> one.getSimpleName().equals(group))
                    .findFirst()
                    .orElseThrow();
            Object got = owner.getMethod(method, Targets.class).invoke(null, targets);
            return owner == Gadgets.class ? got : String.valueOf(got);
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw (Exception) e.getCause();
        }
    }
}
