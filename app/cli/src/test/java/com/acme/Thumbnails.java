package com.acme;

import java.util.concurrent.CountDownLatch;

/** Stands for a user's code, whose frames must not count as those of Gridspace. */
public final class Thumbnails {
    private Thumbnails() {}

    /** Never returns for a file whose name contains "broken". */
    public static int scale(String file) {
        try {
            decode(file);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return file.length();
    }

    private static void decode(String file) throws InterruptedException {
        new CountDownLatch(file.contains("broken") ? 1 : 0).await();
    }
}
