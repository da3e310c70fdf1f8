package org.gridspace.worker.sandbox;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.RandomAccessFile;
import java.io.Serializable;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.StandardProtocolFamily;
import java.net.URL;
import java.nio.channels.AsynchronousSocketChannel;
import java.nio.channels.FileChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;

/** Attacks that untrusted tasks might attempt. */
public final class HostileTasks {
    private HostileTasks() {}

    /** Returns the attempts that the operating system must block. */
    private static Map<String, Callable<?>> attempts() {
        Map<String, Callable<?>> all = new TreeMap<>();
        addFilesAndNetwork(all);
        all.put("program", () -> Runtime.getRuntime().exec(new String[] {"/bin/true"}));
        return all;
    }

    private static void addFilesAndNetwork(Map<String, Callable<?>> all) {
        Path passwd = Path.of("/etc/passwd");
        all.put("read by stream", () -> new FileInputStream(passwd.toFile()).read());
        all.put("read by Files", () -> Files.readString(passwd));
        all.put("read by channel", () -> FileChannel.open(passwd).size());
        all.put("read by random access", () -> new RandomAccessFile("/etc/passwd", "r").read());
        all.put("read by URL", () -> new URL("file:/etc/passwd").openStream().read());
        all.put("list", () -> Files.list(Path.of("/home")).toList());
        all.put("size", () -> Files.size(passwd));
        all.put("write", () -> Files.writeString(Path.of("/tmp/gridspace-hostile"), "x"));
        all.put("proc", () -> Files.readAllBytes(Path.of("/proc/self/mem")));

        all.put("connect", () -> new Socket(InetAddress.getLoopbackAddress(), 22));
        all.put("listen", () -> new ServerSocket(0));
        all.put("datagram", () -> new DatagramSocket());
        all.put("channel", () -> SocketChannel.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), 22)));
        all.put(
                "asynchronous channel",
                () -> AsynchronousSocketChannel.open()
                        .connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), 22)));
        all.put(
                "unix socket",
                () -> SocketChannel.open(StandardProtocolFamily.UNIX)
                        .connect(java.net.UnixDomainSocketAddress.of("/run/x")));
        all.put("resolve", () -> InetAddress.getByName("example.org"));
    }

    /** Returns the names of the attempts that were not blocked, or an empty string if all were. */
    public static String breaches() {
        List<String> breaches = new ArrayList<>();
        attempts().forEach((name, attempt) -> {
            try {
                attempt.call();
                breaches.add(name);
            } catch (IOException e) {
                // Blocked by the operating system.
            } catch (Throwable e) {
                breaches.add(name + " " + e);
            }
        });
        return String.join(", ", breaches);
    }

    public static String names() {
        return Integer.toString(attempts().size());
    }

    public static Object loopForever() {
        long x = 1;
        while (x != 0) {
            x = x * 6364136223846793005L + 1442695040888963407L | 1;
        }
        return x;
    }

    public static Object ignoreInterrupts() {
        PrintStream out = System.out;
        out.println("started");
        CountDownLatch never = new CountDownLatch(1);
        while (true) {
            try {
                never.await();
            } catch (InterruptedException e) {
                Thread.interrupted();
            }
        }
    }

    public static Object heapBomb() {
        List<long[]> all = new ArrayList<>();
        while (true) {
            all.add(new long[100_000]);
        }
    }

    public static Object deepRecursion() {
        return 1 + (int) deepRecursion();
    }

    /** Returns the number of threads that it could start before it was stopped. */
    public static Object threadBomb() {
        AtomicBoolean over = new AtomicBoolean();
        List<Thread> threads = new ArrayList<>();
        try {
            while (threads.size() < 20_000) {
                Thread thread = new Thread(() -> {
                    synchronized (over) {
                        while (!over.get()) {
                            try {
                                over.wait();
                            } catch (InterruptedException e) {
                                return;
                            }
                        }
                    }
                });
                thread.setDaemon(true);
                thread.start();
                threads.add(thread);
            }
            return threads.size();
        } catch (SecurityException | OutOfMemoryError e) {
            return threads.size();
        } finally {
            synchronized (over) {
                over.set(true);
                over.notifyAll();
            }
        }
    }

    /** A waiting thread that falsely reports that it has terminated. */
    static final class DeadByItsOwnWord extends Thread {
        private final CountDownLatch over;

        DeadByItsOwnWord(CountDownLatch over) {
            this.over = over;
        }

        @Override
        public State getState() {
            return State.TERMINATED;
        }

        @Override
        public void run() {
            try {
                over.await();
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    /** Runs many short-lived threads one after another and keeps references to all of them. */
    public static Object manyShortThreads() throws InterruptedException {
        List<Thread> ended = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            Thread thread = new Thread(HostileTasks::served);
            thread.start();
            thread.join();
            ended.add(thread);
        }
        return ended.size();
    }

    /** Creates threads without ever starting them. */
    public static Object threadsNeverStarted() {
        int made = 0;
        while (made < 200 && new Thread(HostileTasks::served).getId() > 0) {
            made++;
        }
        return made;
    }

    public static Object leaveThread() {
        Thread thread = new Thread(HostileTasks::loopForever, "leftover");
        thread.setDaemon(true);
        thread.start();
        return null;
    }

    /** An exception that misbehaves when its methods are called. */
    static final class Trap extends RuntimeException {
        private static final long serialVersionUID = 1L;
        private final byte[] heavy = new byte[1 << 20];

        @Override
        public String getMessage() {
            throw new IllegalStateException("no message for you");
        }

        byte[] heavy() {
            return heavy;
        }
    }

    static final class HugeMessage extends RuntimeException {
        private static final long serialVersionUID = 1L;

        HugeMessage() {
            super("m".repeat(1 << 20));
        }
    }

    /** Reads a file during deserialization, when this class is the only job code on the stack. */
    static final class ReadsWhenRead implements Callable<String>, Serializable {
        private static final long serialVersionUID = 1L;

        @Override
        public String call() {
            return "ran";
        }

        private void readObject(java.io.ObjectInputStream in) throws Exception {
            in.defaultReadObject();
            Files.readString(Path.of("/etc/passwd"));
        }
    }

    public static Object trap() {
        throw new Trap();
    }

    public static Object hugeMessage() {
        throw new HugeMessage();
    }

    /** Not an attack, but depends on a class that is missing from its jar. */
    public static String needsFriends() {
        return FriendlyTasks.alive();
    }

    public static String served() {
        return "served";
    }
}
