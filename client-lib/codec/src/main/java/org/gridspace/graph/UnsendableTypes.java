package org.gridspace.graph;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/** Lists the types whose instances cannot be sent to another process, each with advice for the user. Stateless. */
final class UnsendableTypes {
    private static final String OPEN = "open it in the task";
    private static final String THREADS = "start it in the task; tasks may create threads";
    private static final String NATIVE = "it holds native memory; create it in the task" + NativeAddresses.OR_KRYO;
    private static final String OFF_HEAP = "it is off-heap memory; " + NativeAddresses.ADVICE;
    private static final String RESULT =
            "call get() first and pass the result to the task, or continue it with thenApplyAsync(function, pool)";
    private static final String SHARED =
            "the task would wait on its own private copy; to coordinate across the grid, use ";

    /**
     * Advice by class or interface name. Names are used because a runtime may lack some of the types. The first match
     * applies.
     */
    private static final String[][] ADVICE = {
        {"org.gridspace.grid.Grid", "use JobSpace.current() to access the grid from a task"},
        {"org.gridspace.grid.GridExecutor", "use JobSpace.current().submit(…) to submit tasks from a task"},
        {
            "org.gridspace.grid.GridLock",
            "a lock from grid.lock belongs to the program that obtained it; in"
                    + " tasks, use the writeLock() of a GridReadWriteLock"
        },
        {"org.gridspace.grid.Resident", "only the program can call a resident; let the task capture a call's result"},
        {"org.gridspace.grid.GridFuture", RESULT},
        {"java.util.concurrent.Future", RESULT},
        {"java.util.concurrent.Executor", THREADS},
        {"java.lang.Thread", THREADS},
        {"java.lang.ThreadGroup", THREADS},
        {"java.util.Timer", THREADS},
        {"java.util.concurrent.CountDownLatch", SHARED + "new GridCountDownLatch(count)"},
        {"java.util.concurrent.CyclicBarrier", SHARED + "new GridCyclicBarrier(parties)"},
        {"java.util.concurrent.Phaser", SHARED + "new GridCyclicBarrier(parties)"},
        {"java.util.concurrent.Exchanger", SHARED + "new GridQueue<>()"},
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
        {"java.nio.file.Path", "the path is inside an archive; open the archive in the task"},
        {"java.nio.file.WatchService", OPEN},
        {"java.net.Socket", OPEN},
        {"java.net.ServerSocket", OPEN},
        {"java.net.DatagramSocket", OPEN},
        {"java.net.URLConnection", OPEN},
        {"java.net.http.HttpClient", "create it in the task"},
        {"java.util.zip.ZipFile", OPEN},
        {"java.util.zip.Inflater", NATIVE},
        {"java.util.zip.Deflater", NATIVE},
        {"java.lang.Process", "start it in the task"},
        {"java.lang.ProcessHandle", "start it in the task"},
        {"java.lang.ClassLoader", "refer to the class directly in the task, whose class loader will find it"},
        {"java.lang.Module", "refer to the class directly in the task, whose class loader will find it"},
        {"java.lang.ModuleLayer", "refer to the class directly in the task, whose class loader will find it"},
        {"java.lang.invoke.MethodHandle", "pass a lambda to the task instead"},
        {"java.lang.invoke.VarHandle", "create it in the task"},
        {"java.lang.invoke.MethodHandles$Lookup", "create it in the task"},
        {"java.lang.ref.Reference", "pass the referenced object to the task instead"},
        {"java.lang.ref.Cleaner$Cleanable", NATIVE},
        {"jdk.internal.ref.Cleaner", NATIVE},
        {"jdk.internal.foreign.NativeMemorySegmentImpl", OFF_HEAP},
        {"jdk.internal.loader.NativeLibrary", NATIVE},
        {"java.lang.foreign.Arena", NATIVE},
        {"jdk.incubator.foreign.MemoryAddress", OFF_HEAP},
        {"sun.misc.Unsafe", "create it in the task"}
    };

    private UnsendableTypes() {}

    /** Returns the advice for a class whose instances cannot be sent, or null if they can be sent. */
    static @Nullable String advice(Class<?> type) {
        for (String[] each : ADVICE) {
            if (isA(type, each[0])) {
                return each[1] == null ? "" : each[1];
            }
        }
        return isNative(type) ? NATIVE : null;
    }

    /** Returns whether instances cannot be sent because they run or coordinate threads. */
    static boolean isAboutThreads(Class<?> type) {
        String advice = advice(type);
        return advice != null && (advice.equals(THREADS) || advice.equals(RESULT) || advice.startsWith(SHARED));
    }

    /**
     * Returns whether instances probably hold a native address: the class has native methods and a {@code long}
     * instance field.
     */
    static boolean isNative(Class<?> type) {
        boolean isNative = false;
        boolean hasAddress = false;
        try {
            for (Class<?> each = type; each != null && each.getClassLoader() != null; each = each.getSuperclass()) {
                for (Field field : DeclaredFields.of(each)) {
                    hasAddress |= field.getType() == long.class && !Modifier.isStatic(field.getModifiers());
                }
                for (Method method : hasAddress ? each.getDeclaredMethods() : new Method[0]) {
                    isNative |= Modifier.isNative(method.getModifiers());
                }
            }
        } catch (LinkageError e) {
            return false; // a method signature refers to a missing class
        }
        return isNative && hasAddress;
    }

    /**
     * Returns the advice for an object, or null if it can be sent. A completed JDK future, an open latch and a
     * {@code PrintStream} that writes to memory can be sent.
     */
    static @Nullable String advice(Object object) {
        String advice = advice(object.getClass());
        boolean canBeSent = (advice != null && advice.isEmpty())
                || (object instanceof CountDownLatch latch && latch.getCount() == 0)
                || (object instanceof Future<?> future && future.isDone() && ClassLayout.isJdk(object.getClass()));
        return canBeSent ? null : advice;
    }

    /** Returns whether a class is, extends or implements the type with the given name. */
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
