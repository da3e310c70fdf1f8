package org.gridspace.graph;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/** What has no meaning in another process, and what to write instead. No state. */
final class Refusals {
    private static final String OPEN = "open it in the task";
    private static final String THREADS = "start it in the task, which may have threads of its own";
    private static final String NATIVE = "it has memory outside of Java: make it in the task";
    private static final String RESULT = "get() its result first, and let the task have that";
    private static final String SHARED =
            "the task would wait for a copy that nobody else knows; a grid has one for all, by ";

    /** By the names of classes and interfaces, as some aren't in every runtime; the first that fits counts. */
    private static final String[][] ADVICE = {
        {"org.gridspace.grid.Grid", "a task reaches its grid by JobSpace.current()"},
        {"org.gridspace.grid.GridExecutor", "a task begins others by JobSpace.current().submit(…)"},
        {
            "org.gridspace.grid.GridLock",
            "a lock of grid.lock is its program's own; tasks can have the writeLock() of grid.readWriteLock"
        },
        {"org.gridspace.grid.GridFuture", RESULT},
        {"java.util.concurrent.Future", RESULT},
        {"java.util.concurrent.Executor", THREADS},
        {"java.lang.Thread", THREADS},
        {"java.lang.ThreadGroup", THREADS},
        {"java.util.Timer", THREADS},
        {"java.util.concurrent.CountDownLatch", SHARED + "grid.countDownLatch(name, count)"},
        {"java.util.concurrent.CyclicBarrier", SHARED + "grid.cyclicBarrier(name, parties)"},
        {"java.util.concurrent.Phaser", SHARED + "grid.cyclicBarrier(name, parties)"},
        {"java.util.concurrent.Exchanger", SHARED + "grid.queue(name)"},
        {"java.sql.Connection", OPEN},
        {"java.sql.Statement", OPEN},
        {"java.io.FileDescriptor", OPEN},
        {"java.io.FileInputStream", OPEN},
        {"java.io.FileOutputStream", OPEN},
        {"java.io.RandomAccessFile", OPEN},
        {"java.io.PrintStream", null},
        {"java.nio.channels.Channel", OPEN},
        {"java.nio.channels.Selector", OPEN},
        {"java.nio.file.FileSystem", OPEN},
        {"java.nio.file.Path", "it is within an archive: open that in the task"},
        {"java.nio.file.WatchService", OPEN},
        {"java.net.Socket", OPEN},
        {"java.net.ServerSocket", OPEN},
        {"java.net.DatagramSocket", OPEN},
        {"java.net.URLConnection", OPEN},
        {"java.net.http.HttpClient", "make it in the task"},
        {"java.util.zip.ZipFile", OPEN},
        {"java.util.zip.Inflater", "make it in the task"},
        {"java.util.zip.Deflater", "make it in the task"},
        {"java.lang.Process", "start it in the task"},
        {"java.lang.ProcessHandle", "start it in the task"},
        {"java.lang.ClassLoader", "name the class in the task, and its own loader finds it"},
        {"java.lang.Module", "name the class in the task, and its own loader finds it"},
        {"java.lang.ModuleLayer", "name the class in the task, and its own loader finds it"},
        {"java.lang.invoke.MethodHandle", "let the task have a lambda"},
        {"java.lang.invoke.VarHandle", "make it in the task"},
        {"java.lang.invoke.MethodHandles$Lookup", "make it in the task"},
        {"java.lang.ref.Reference", "let the task have what it refers to"},
        {"java.lang.ref.Cleaner$Cleanable", NATIVE},
        {"jdk.internal.ref.Cleaner", NATIVE},
        {"sun.misc.Unsafe", "make it in the task"}
    };

    private Refusals() {}

    /** What to do instead for objects of a class; null if they may travel. */
    static @Nullable String advice(Class<?> type) {
        for (String[] each : ADVICE) {
            if (isA(type, each[0])) {
                return each[1] == null ? "" : each[1];
            }
        }
        return isNative(type) ? NATIVE : null;
    }

    /** Whether objects have an address in a field: their class has methods in another language, and a number as long as an address. */
    private static boolean isNative(Class<?> type) {
        boolean isNative = false;
        boolean hasAddress = false;
        try {
            for (Class<?> each = type; each != null && each.getClassLoader() != null; each = each.getSuperclass()) {
                for (Field field : each.getDeclaredFields()) {
                    hasAddress |= field.getType() == long.class && !Modifier.isStatic(field.getModifiers());
                }
                for (Method method : hasAddress ? each.getDeclaredMethods() : new Method[0]) {
                    isNative |= Modifier.isNative(method.getModifiers());
                }
            }
        } catch (LinkageError e) {
            return false; // one of its methods is about a class that isn't there
        }
        return isNative && hasAddress;
    }

    /** The same for one object: a future may travel when it's done, a latch when it's open, and a stream that prints into memory. */
    static @Nullable String advice(Object object) {
        String advice = advice(object.getClass());
        boolean mayTravel = (advice != null && advice.isEmpty())
                || (object instanceof CountDownLatch latch && latch.getCount() == 0)
                || (object instanceof Future<?> future && future.isDone() && isOfJdk(object.getClass()));
        return mayTravel ? null : advice;
    }

    private static boolean isOfJdk(Class<?> type) {
        return type.getClassLoader() == null;
    }

    /** Whether a class is, extends or implements one of that name. */
    static boolean isA(Class<?> type, String name) {
        for (Class<?> each = type; each != null; each = each.getSuperclass()) {
            if (each.getName().equals(name)) {
                return true;
            }
            for (Class<?> face : each.getInterfaces()) {
                if (isA(face, name)) {
                    return true;
                }
            }
        }
        return false;
    }
}
