package org.gridspace.sandbox.runtime;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;

/**
 * Keeps this process and its programs from connecting to other addresses and ports than the granted ones. Linux reports each
 * call of {@code connect} to a thread of this class, and waits for its decision (seccomp_unotify(2)). That thread runs beside
 * the tasks, so a task that tampers with its process can evade it. Confined to that thread.
 */
@SuppressWarnings("restricted") // the worker enables native access
final class ConnectionGuard implements Runnable {

    private static final boolean IS_ARM = System.getProperty("os.arch").equals("aarch64");
    private static final int CONNECT = IS_ARM ? 203 : 42;
    private static final int SECCOMP = IS_ARM ? 277 : 317;
    private static final int IOCTL = IS_ARM ? 29 : 16;
    private static final int TGKILL = IS_ARM ? 131 : 234;

    private static final int SET_MODE_FILTER = 1;
    private static final int ALL_THREADS_WITH_LISTENER = 0x01 | 0x08 | 0x10; // TSYNC, NEW_LISTENER and TSYNC_ESRCH
    private static final long RECEIVE = 0xc0502100L;
    private static final long SEND = 0xc0182101L;
    private static final int CONTINUE = 1;
    private static final int NOT_PERMITTED = -1;
    private static final int IPV4_FAMILY = 2;
    private static final int IPV6_FAMILY = 10;

    /** The size of a {@code sockaddr_in6} without its scope. */
    private static final int ADDRESS_BYTES = 24;

    private static final MethodHandle SYSCALL = Linker.nativeLinker()
            .downcallHandle(
                    Linker.nativeLinker().defaultLookup().findOrThrow("syscall"),
                    FunctionDescriptor.of(JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG),
                    Linker.Option.firstVariadicArg(1));

    private final List<Grant> grants = new ArrayList<>();
    private final long process = ProcessHandle.current().pid();
    private final long listener;

    private record Grant(InetAddress address, int firstPort, int lastPort) {}

    private ConnectionGuard(String granted) throws IOException {
        for (String each : granted.split(",", -1)) {
            String[] parts = each.split("/", -1);
            grants.add(
                    new Grant(InetAddress.ofLiteral(parts[0]), Integer.parseInt(parts[1]), Integer.parseInt(parts[2])));
        }
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment filter = arena.allocateFrom(
                    JAVA_LONG,
                    instruction(0x20, 0, 0), // load the number of the call
                    instruction(0x15, 1, CONNECT), // skip one instruction unless it is equal
                    instruction(0x06, 0, 0x7fc00000), // ask the listener
                    instruction(0x06, 0, 0x7fff0000)); // allow
            MemorySegment program = arena.allocateFrom(JAVA_LONG, filter.byteSize() / Long.BYTES, filter.address());
            listener = call(SECCOMP, SET_MODE_FILTER, ALL_THREADS_WITH_LISTENER, program.address());
        }
        if (listener < 0) {
            throw new IOException(
                    "granted hosts need Linux 5.7 or later, outside containers that intercept system calls");
        }
    }

    /** Starts to check all connections. Each grant has the form {@code ADDRESS/FIRST_PORT/LAST_PORT}, and commas separate them. */
    static void start(String granted) throws IOException {
        Thread.ofPlatform().daemon().name("gridspace-connections").start(new ConnectionGuard(granted));
    }

    private static long instruction(long code, long skipped, long operand) {
        return code | skipped << 24 | operand << 32;
    }

    @SuppressWarnings("checkstyle:IllegalCatch") // a method handle declares Throwable
    private static long call(long number, long first, long second, long third) {
        try {
            return (long) SYSCALL.invokeExact(number, first, second, third);
        } catch (Throwable e) {
            throw new IllegalStateException("cannot make the system call " + number, e);
        }
    }

    @Override
    public void run() {
        MemorySegment request = Arena.global().allocate(JAVA_LONG, 10); // struct seccomp_notif
        MemorySegment response = Arena.global().allocate(JAVA_LONG, 3); // struct seccomp_notif_resp
        while (true) {
            if (call(IOCTL, listener, RECEIVE, request.fill((byte) 0).address()) == 0) {
                boolean isAllowed =
                        allows(request.get(JAVA_INT, 8), request.get(JAVA_LONG, 40), request.get(JAVA_INT, 48));
                response.set(JAVA_LONG, 0, request.get(JAVA_LONG, 0));
                response.set(JAVA_INT, 16, isAllowed ? 0 : NOT_PERMITTED);
                response.set(JAVA_INT, 20, isAllowed ? CONTINUE : 0);
                call(IOCTL, listener, SEND, response.address()); // fails if the caller has been interrupted
            }
        }
    }

    private boolean allows(int thread, long pointer, int length) {
        try {
            ByteBuffer socket = ByteBuffer.wrap(read(thread, pointer, Math.clamp(length, 0, ADDRESS_BYTES)));
            int family = socket.order(ByteOrder.nativeOrder()).getShort(0);
            if (family != IPV4_FAMILY && family != IPV6_FAMILY) {
                return true; // the system call filter decides about other sockets
            }
            int port = socket.order(ByteOrder.BIG_ENDIAN).getChar(2);
            var host = new byte[family == IPV4_FAMILY ? 4 : 16];
            socket.get(family == IPV4_FAMILY ? 4 : 8, host);
            InetAddress address = InetAddress.getByAddress(host);
            return grants.stream()
                    .anyMatch(grant ->
                            grant.address.equals(address) && port >= grant.firstPort && port <= grant.lastPort);
        } catch (IOException | IndexOutOfBoundsException | OutOfMemoryError e) {
            return false;
        }
    }

    /** A sandbox has a {@code /proc} only if it may start programs. */
    private byte[] read(int thread, long pointer, int length) throws IOException {
        if (call(TGKILL, process, thread, 0) == 0) {
            return MemorySegment.ofAddress(pointer).reinterpret(length).toArray(JAVA_BYTE);
        }
        try (var memory = new RandomAccessFile("/proc/" + thread + "/mem", "r")) {
            var bytes = new byte[length];
            memory.seek(pointer);
            memory.readFully(bytes);
            return bytes;
        }
    }
}
