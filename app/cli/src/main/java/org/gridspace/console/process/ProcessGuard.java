package org.gridspace.console.process;

import com.sun.management.GarbageCollectionNotificationInfo;
import com.sun.management.GcInfo;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import javax.management.Notification;
import javax.management.NotificationEmitter;
import javax.management.openmbean.CompositeData;
import org.gridspace.console.outcome.ExitCode;
import org.jspecify.annotations.Nullable;

/**
 * Ends the process of a service, with one line that says why, when an error such as {@link OutOfMemoryError} reaches the end of any thread, or when
 * it only collects garbage: others take over then, while a process that is half there would keep them from it. What that needs is made
 * beforehand. Thread-safe.
 */
public final class ProcessGuard {
    private static final long MEBIBYTE = 1 << 20;

    private final String service;
    private final FileOutputStream err = new FileOutputStream(FileDescriptor.err);
    private final byte[] outOfMemory;
    private final byte[] onlyCollecting;
    private final CollectorLoad load = new CollectorLoad(); // confined to the thread that tells of collections

    private ProcessGuard(String service) {
        this.service = service;
        String heap = "its heap of " + Runtime.getRuntime().maxMemory() / MEBIBYTE + " MB";
        String help = ". Start it again with a larger -Xmx, as in JAVA_TOOL_OPTIONS=-Xmx2g\n";
        outOfMemory =
                bytes("gridspace " + service + ": out of memory: " + heap + " is full, and the process ends" + help);
        onlyCollecting = bytes("gridspace " + service + ": " + heap
                + " is so full that the process only collects garbage, and it ends" + help);
    }

    /** Guards this process from here on, for as long as it runs. */
    public static void watch(String service) {
        var guard = new ProcessGuard(service);
        Thread.setDefaultUncaughtExceptionHandler(guard::uncaught);
        CaughtErrors.listen();
        var start = new Thread(guard::listen, "gridspace-process-guard"); // loading the classes for that takes a while
        start.setDaemon(true);
        start.start();
    }

    @SuppressWarnings("checkstyle:RegexpSinglelineJava") // as Java itself says it
    private void uncaught(Thread thread, Throwable thrown) {
        if (thrown instanceof OutOfMemoryError && isOfHeap(thrown.getMessage())) {
            end(outOfMemory);
        }
        System.err.print("Exception in thread \"" + thread.getName() + "\" ");
        thrown.printStackTrace();
        if (thrown instanceof Error) {
            end(bytes("gridspace " + service + ": the process can't go on after " + thrown + ", and ends\n"));
        }
    }

    /** Or else of threads, classes or direct buffers; then there is room to say so. */
    private static boolean isOfHeap(@Nullable String message) {
        return message == null || message.contains("heap") || message.contains("GC overhead");
    }

    private void listen() {
        List<String> heapPools = ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getType() == MemoryType.HEAP)
                .map(MemoryPoolMXBean::getName)
                .toList();
        for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
            if (collector instanceof NotificationEmitter emitter) {
                emitter.addNotificationListener(
                        (notification, handback) -> collected(notification, heapPools), null, null);
            }
        }
    }

    private void collected(Notification notification, List<String> heapPools) {
        if (notification.getUserData() instanceof CompositeData data) {
            GcInfo info = GarbageCollectionNotificationInfo.from(data).getGcInfo();
            Map<String, MemoryUsage> after = info.getMemoryUsageAfterGc();
            long used = 0;
            for (String pool : heapPools) {
                MemoryUsage left = after.get(pool);
                used += left == null ? 0 : left.getUsed();
            }
            double full = (double) used / Runtime.getRuntime().maxMemory();
            if (load.add(info.getStartTime(), info.getDuration(), full)) {
                end(onlyCollecting);
            }
        }
    }

    /** At once, without shutdown hooks, which need memory, too: what is kept on disk is as safe as after a power cut. */
    private void end(byte[] line) {
        try {
            err.write(line);
        } catch (IOException e) {
            // nobody reads it
        }
        Runtime.getRuntime().halt(ExitCode.MEMORY.number());
    }

    private static byte[] bytes(String line) {
        return line.getBytes(StandardCharsets.UTF_8);
    }
}
