package org.gridspace.worker.sandbox;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.invoke.MethodHandle;
import java.lang.reflect.Field;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CountDownLatch;

/** Tasks that hold a bounded amount of some kind of memory, more than their policy allows, until they are stopped. */
public final class MemoryTasks {
    private static final int MEBI = 1 << 20;
    private static final long TOO_MUCH = 450L * MEBI;
    private static final List<Object> KEPT = new ArrayList<>();

    private MemoryTasks() {}

    private static Object hold() throws InterruptedException {
        new CountDownLatch(1).await();
        return KEPT;
    }

    private static Object unsafe(String method, Class<?>[] types, Object... arguments) throws Exception {
        Field field = Class.forName("sun.misc.Unsafe").getDeclaredField("theUnsafe");
        field.setAccessible(true);
        return field.getType().getMethod(method, types).invoke(field.get(null), arguments);
    }

    private static void touch(long address, long bytes) throws Exception {
        unsafe("setMemory", new Class<?>[] {long.class, long.class, byte.class}, address, bytes, (byte) 1);
    }

    public static Object privateMemory() throws Exception {
        touch((Long) unsafe("allocateMemory", new Class<?>[] {long.class}, TOO_MUCH), TOO_MUCH);
        return hold();
    }

    /** Maps {@code /dev/zero} with the C library, because a {@code FileChannel} maps only what a file has. */
    @SuppressWarnings("checkstyle:IllegalCatch") // a method handle declares Throwable
    public static Object sharedMemory() throws Exception {
        Linker linker = Linker.nativeLinker();
        MethodHandle open = linker.downcallHandle(
                linker.defaultLookup().findOrThrow("open"), FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT));
        MethodHandle map = linker.downcallHandle(
                linker.defaultLookup().findOrThrow("mmap"),
                FunctionDescriptor.of(JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_INT, JAVA_INT, JAVA_INT, JAVA_LONG));
        long address;
        try {
            int zero = (int) open.invoke(Arena.global().allocateFrom("/dev/zero"), 2); // O_RDWR
            address = (long) map.invoke(0L, TOO_MUCH, 3, 1, zero, 0L); // PROT_READ | PROT_WRITE, MAP_SHARED
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
        if (address == -1) {
            throw new IOException("cannot map /dev/zero");
        }
        touch(address, TOO_MUCH);
        return hold();
    }

    public static Object zeros() throws IOException {
        try (var in = Files.newInputStream(Path.of("/dev/zero"))) {
            return Arrays.toString(in.readNBytes(3));
        }
    }

    /** Fills the send buffers of connections to itself that it never accepts. */
    public static Object socketBuffers() throws Exception {
        var server = ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 3_000);
        KEPT.add(server);
        ByteBuffer data = ByteBuffer.allocateDirect(MEBI);
        for (long queued = 0; queued < TOO_MUCH; ) {
            SocketChannel socket = SocketChannel.open(server.getLocalAddress());
            socket.configureBlocking(false);
            KEPT.add(socket);
            for (int written = 1; written > 0; queued += written) {
                written = socket.write(data.clear());
            }
        }
        return hold();
    }

    /** Fills pipes, and registers each with many selectors. */
    public static Object pipesAndSelectors() throws Exception {
        List<Selector> selectors = new ArrayList<>();
        for (int i = 0; i < 50; i++) {
            selectors.add(Selector.open());
        }
        for (int i = 0; i < 1_500; i++) {
            Pipe pipe = Pipe.open();
            KEPT.add(pipe);
            pipe.sink().configureBlocking(false);
            pipe.sink().write(ByteBuffer.allocate(64 << 10));
            for (Selector each : selectors) {
                pipe.sink().register(each, SelectionKey.OP_WRITE);
            }
        }
        for (Selector each : selectors) {
            each.selectNow();
        }
        KEPT.add(selectors);
        return hold();
    }

    /** Talks to itself as a program with an internal server does, which is well within the limits. */
    public static Object ordinaryServer() throws Exception {
        try (var server = ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))) {
            for (int i = 0; i < 100; i++) {
                SocketChannel client = SocketChannel.open(server.getLocalAddress());
                client.setOption(StandardSocketOptions.SO_SNDBUF, MEBI);
                client.write(ByteBuffer.allocate(1_000));
                KEPT.addAll(List.of(client, server.accept()));
            }
        }
        return "served";
    }

    public static Object filesInMemory() throws Exception {
        byte[] content = new byte[10 * MEBI];
        for (int i = 0; i < TOO_MUCH / content.length; i++) {
            Files.write(temporary("f" + i), content);
        }
        return hold();
    }

    private static Path temporary(String name) {
        return Path.of(System.getProperty("java.io.tmpdir"), name);
    }

    public static Object emptyFolders() throws Exception {
        for (int i = 0; i < 1_000; i++) {
            Files.createDirectory(temporary("d" + i));
        }
        return hold();
    }

    public static Object largeFiles() throws Exception {
        for (int i = 0; i < 24; i++) {
            Files.write(temporary("f" + i), new byte[MEBI]);
        }
        return hold();
    }
}
