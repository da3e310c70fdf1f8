package com.acme;

import java.util.concurrent.Callable;

/** A task of an ordinary program, which reads one resource and some system properties. */
public final class Work implements Callable<String> {
    @Override
    public String call() {
        return Work.class.getResource("/words.txt") + " " + Integer.getInteger("max.tokens", 64)
                + System.getProperty("db.url") + System.getProperty("db.pass") + System.getProperty("openai.api-key");
    }

    /** Names a property, but is not part of the task. */
    public static String shopName() {
        return System.getProperty("shop.name", "");
    }
}
