package org.gridspace.worker.sandbox;

import java.util.Random;

/** Tasks with large results, each of which differs from all earlier ones of its process. */
public final class ResultBufferTasks {
    private static int seed;

    private ResultBufferTasks() {}

    static byte[] random(int seed, int length) {
        byte[] bytes = new byte[length];
        new Random(seed).nextBytes(bytes);
        return bytes;
    }

    public static Object longer() {
        return random(seed++, 900_000);
    }

    public static Object shorter() {
        Thread.currentThread().interrupt();
        return random(seed++, 300_000);
    }

    public static Object unsendable() {
        return new Object[] {longer(), Thread.currentThread()};
    }

    public static Object tooLong() {
        return random(seed++, 2 << 20);
    }
}
