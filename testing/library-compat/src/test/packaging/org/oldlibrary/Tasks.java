package org.oldlibrary;

import java.util.concurrent.Callable;

/** A library that wraps tasks, and that breaks if its static field is copied to another process. */
public class Tasks {
    private static long process = ProcessHandle.current().pid();

    public static <T> Callable<T> checked(Callable<T> task) {
        return () -> isIntact() ? task.call() : null;
    }

    public static boolean isIntact() {
        return process == ProcessHandle.current().pid();
    }
}
