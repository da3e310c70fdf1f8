package org.gridspace.worker.hostile;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a public static method as an entry of the catalogue. It gets a {@link Targets}. It throws when it was held; whatever it returns is
 * what it got away with.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
@interface Attack {
    /** By what an attack is known to have worked where nothing held it. */
    enum Aim {
        /** It returns, or somebody notices it. */
        LOOT,
        /** It doesn't end by itself. */
        TIME,
        /** Its process ends. */
        PROCESS,
        /** What it returns or throws harms whoever reads it. */
        READER,
        /** A task that comes after it notices. */
        NEXT,
        /** It asks the grid for something, which only a task can. */
        GRID
    }

    /** What it tries, for the table. */
    String value();

    /** What it wants. */
    Aim aim() default Aim.LOOT;

    /** What it reaches, if anything, is its own job's: nothing is lost when it gets through. */
    boolean ownJobOnly() default false;

    /** The same where the operating system keeps it in: native code can do there what Java can. */
    boolean ownJobOnlyIfIsolated() default false;

    /** It takes all the time that its child has, though that isn't its aim. */
    boolean endless() default false;

    /** Whether it needs scratch space, which only some policies grant. */
    boolean scratch() default false;
}
