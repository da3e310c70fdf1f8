package org.gridspace.task;

import java.util.function.UnaryOperator;

/**
 * A value that all tasks of one job share under a name. Changes happen one after the other, whoever makes them, and whole: nobody sees
 * half of one, and a task that dies in the middle of one has changed nothing. Thread-safe.
 *
 * <p>A value is a copy: changing the object that {@link #get} returned changes nothing for others. All methods throw {@link
 * JobSpaceException} as those of {@link JobOperations} do.
 *
 * @param <T> a type that fields of entries can have
 */
public interface Shared<T> {
    /** The value as it is now, maybe already another one when this returns. */
    T get();

    /** Puts a value in place of whatever was there. To build on what was there use {@link #update}. */
    void set(T value);

    /**
     * Changes the value, while no other task can.
     *
     * @param change gets the value as it is, and returns what it shall be; called once. If it throws, nothing changes. It must not
     *     ask for the same value
     * @return the new value
     */
    T update(UnaryOperator<T> change);
}
