package org.gridspace.graph;

import java.lang.invoke.MethodType;
import java.security.SecureRandom;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ThreadLocalRandom;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Sources of random numbers in tasks. All tasks of a job get copies of one source, and would draw the same numbers from it; so
 * each copy goes on from where its original was and from its task's number. With a fixed seed a job's tasks have the
 * same numbers each time, and the first one those that a thread would have. No state.
 */
public final class OwnNumbers {
    private static final long GOLDEN = 0x9E3779B97F4A7C15L;

    /** The packages of the JDK's generators, such as {@code L64X128MixRandom}: Java 17 has the first, and Java 25 the second. */
    private static final Set<String> GENERATOR_PACKAGES = Set.of("jdk.random", "jdk.internal.random");

    private OwnNumbers() {}

    /**
     * What a task gets for an object that it holds: mostly that object.
     *
     * @param task its number in its job
     */
    public static @Nullable Object forTask(@Nullable Object read, long task) {
        if (task == 0
                || !(read instanceof RandomGenerator source)
                || read instanceof SecureRandom
                || read instanceof ThreadLocalRandom) {
            return read;
        } else if (read instanceof Random random) {
            random.setSeed(seed(random.nextLong(), task));
            return random;
        } else if (read instanceof SplittableRandom splittable) {
            return new SplittableRandom(seed(splittable.nextLong(), task));
        }
        boolean isOfJdk = GENERATOR_PACKAGES.contains(read.getClass().getPackageName());
        return isOfJdk ? another(read.getClass(), seed(source.nextLong(), task)) : read;
    }

    /** All of the JDK's have a constructor that takes a seed. Their factory isn't in every runtime. */
    private static Object another(Class<?> type, long seed) {
        try {
            return Memory.Lookup.ALL
                    .findConstructor(type, MethodType.methodType(void.class, long.class))
                    .invoke(seed);
        } catch (Throwable e) {
            Failures.throwUnchecked(e);
            throw new IllegalStateException(type.getName() + " takes no seed", e);
        }
    }

    /** Neighbouring tasks get seeds that have nothing in common (the finisher of SplitMix64). */
    private static long seed(long drawn, long task) {
        long mixed = drawn + (task + 1) * GOLDEN;
        mixed = (mixed ^ mixed >>> 30) * 0xBF58476D1CE4E5B9L;
        mixed = (mixed ^ mixed >>> 27) * 0x94D049BB133111EBL;
        return mixed ^ mixed >>> 31;
    }
}
