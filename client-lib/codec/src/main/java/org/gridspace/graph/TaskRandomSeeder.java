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
 * Reseeds the random number generators that tasks capture. All tasks of a job receive copies of the same generator and
 * would otherwise draw the same numbers, so each copy is reseeded from the original's state and the task number. With a
 * fixed seed, the tasks draw the same numbers in every run, and the first task draws the numbers that a local thread
 * would. Stateless.
 */
public final class TaskRandomSeeder {
    private static final long GOLDEN_GAMMA = 0x9E3779B97F4A7C15L;

    /**
     * The packages of the JDK's generators, such as {@code L64X128MixRandom}. Java 17 uses the first and Java 25 the
     * second.
     */
    private static final Set<String> GENERATOR_PACKAGES = Set.of("jdk.random", "jdk.internal.random");

    private TaskRandomSeeder() {}

    /** Returns whether the numbers that a task draws from an object of the class may depend on the task's number. */
    public static boolean mayReseed(Class<?> type) {
        return RandomGenerator.class.isAssignableFrom(type)
                && !SecureRandom.class.isAssignableFrom(type)
                && type != ThreadLocalRandom.class;
    }

    /**
     * Returns the object that a task receives for a deserialized object: a reseeded generator, or else the object
     * itself.
     *
     * @param task the number of the task within its job
     */
    public static @Nullable Object forTask(@Nullable Object read, long task) {
        if (task == 0 || !(read instanceof RandomGenerator source) || !mayReseed(read.getClass())) {
            return read;
        } else if (read instanceof Random random) {
            random.setSeed(seed(random.nextLong(), task));
            return random;
        } else if (read instanceof SplittableRandom splittable) {
            return new SplittableRandom(seed(splittable.nextLong(), task));
        }
        boolean isOfJdk = GENERATOR_PACKAGES.contains(read.getClass().getPackageName());
        return isOfJdk ? newGenerator(read.getClass(), seed(source.nextLong(), task)) : read;
    }

    /**
     * Creates a JDK generator with its seed constructor, because {@code RandomGeneratorFactory} is not available in
     * every runtime.
     */
    private static Object newGenerator(Class<?> type, long seed) {
        try {
            return UnsafeAccess.TrustedLookup.ALL
                    .findConstructor(type, MethodType.methodType(void.class, long.class))
                    .invoke(seed);
        } catch (Throwable e) {
            InvocationFailures.throwUnchecked(e);
            throw new IllegalStateException(type.getName() + " has no constructor that takes a seed", e);
        }
    }

    /** Derives a seed with the SplitMix64 finalizer, so that consecutive tasks get unrelated seeds. */
    private static long seed(long drawn, long task) {
        long mixed = drawn + (task + 1) * GOLDEN_GAMMA;
        mixed = (mixed ^ mixed >>> 30) * 0xBF58476D1CE4E5B9L;
        mixed = (mixed ^ mixed >>> 27) * 0x94D049BB133111EBL;
        return mixed ^ mixed >>> 31;
    }
}
