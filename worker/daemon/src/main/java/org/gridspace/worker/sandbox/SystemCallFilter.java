package org.gridspace.worker.sandbox;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.gridspace.worker.sandbox.TaskNetwork.Reach;

/**
 * Generates a seccomp filter in classic BPF for bubblewrap. The filter denies system calls that no task needs and that
 * lead out of the sandbox or expose much of the kernel. Stateless.
 *
 * <ul>
 *   <li>By default it denies sockets of every family (a network namespace does not block {@code AF_VSOCK}), except for
 *       unnamed socket pairs, which the JDK's file channels create.
 *   <li>It denies new processes (threads are allowed), namespaces, mounts, tracing, keyrings, io_uring, bpf and memory
 *       files.
 *   <li>It denies memory that the worker could not measure: shared anonymous mappings, larger pipes, pairs of
 *       datagram sockets, and threads with file descriptors of their own.
 *       A request for another size of a socket's send buffer, which is only a hint, has no effect.
 *   <li>If hosts are granted, TCP sockets over IPv4 and IPv6 may be created and connected, but may not bind or listen.
 *       UDP, raw sockets, other stream protocols (SCTP, MPTCP) and other families are denied.
 *   <li>In a private network of the sandbox process, TCP and UDP are unrestricted.
 *   <li>If programs are granted, so are processes, signals, shared memory and Unix sockets.
 * </ul>
 *
 * <p>The system call numbers are from the kernel's {@code asm/unistd.h}. From 424 on, they are the same on all
 * architectures.
 */
final class SystemCallFilter {
    private static final int LOAD = 0x20; // BPF_LD | BPF_W | BPF_ABS
    private static final int EQUAL = 0x15; // BPF_JMP | BPF_JEQ | BPF_K
    private static final int AT_LEAST = 0x35; // BPF_JMP | BPF_JGE | BPF_K
    private static final int ANY_BIT = 0x45; // BPF_JMP | BPF_JSET | BPF_K
    private static final int AND = 0x54; // BPF_ALU | BPF_AND | BPF_K
    private static final int RETURN = 0x06; // BPF_RET | BPF_K
    private static final int NUMBER_AT = 0;
    private static final int PROCESSOR_AT = 4;
    private static final int FIRST_ARGUMENT_AT = 16;
    private static final int SECOND_ARGUMENT_AT = 24;
    private static final int THIRD_ARGUMENT_AT = 32;
    private static final int FOURTH_ARGUMENT_AT = 40;

    private static final int ALLOW = 0x7fff0000;
    private static final int KILL = 0x80000000;
    private static final int NOT_PERMITTED = 0x00050001; // EPERM
    private static final int IGNORE = 0x00050000; // reports success without running the call
    private static final int NOT_THERE = 0x00050026; // ENOSYS: the C library falls back to clone

    private static final int X32 = 0x40000000;
    private static final int PIDFD_OPEN = 434;
    private static final int CLONE3 = 435;
    private static final int UNIX_FAMILY = 1;
    private static final int IPV4_FAMILY = 2;
    private static final int IPV6_FAMILY = 10;
    private static final int STREAM = 1;
    private static final int DATAGRAM = 2;
    private static final int ONLY_TYPE = ~(0x80000 | 0x800); // without SOCK_CLOEXEC and SOCK_NONBLOCK
    private static final int TCP = 6;
    private static final int FAST_OPEN = 0x20000000; // MSG_FASTOPEN
    private static final int UDP = 17;
    private static final int SHARED_ANONYMOUS = 0x01 | 0x20; // MAP_SHARED | MAP_ANONYMOUS
    private static final int SET_PIPE_SIZE = 1031; // F_SETPIPE_SZ
    private static final int SOCKET_LEVEL = 1; // SOL_SOCKET
    private static final int SEND_BUFFER = 7; // SO_SNDBUF
    private static final int CLONE_THREAD = 0x00010000;
    private static final int CLONE_FILES = 0x00000400;
    private static final int CLOSE_RANGE = 436;
    private static final int CLOSE_RANGE_UNSHARE = 2;
    private static final int CLONE_NEW = 0x7e020080;

    /**
     * Denied system calls that have the same number on all architectures: io_uring, the new mount API, pidfd_open,
     * pidfd_getfd, mount_setattr, quotactl_fd and memfd_secret.
     */
    private static final int[] NEW_CALLS = {425, 426, 427, 428, 429, 430, 431, 432, 433, 434, 438, 442, 443, 447};

    /** The numbers of the system calls that can send to an address. */
    record SendCalls(int sendto, int sendmsg, int sendmmsg) {}

    /**
     * The values that depend on the CPU architecture.
     *
     * @param audit the kernel's AUDIT_ARCH number
     * @param cloning the system call number of clone
     * @param pairing the system call number of socketpair
     * @param memory the system calls that can allocate memory outside the data limit
     * @param sending the system calls that can connect as a side effect
     * @param serving the system calls that are denied if hosts are granted: bind, listen, accept, accept4
     * @param ofPrograms the system calls that are allowed if programs are granted: kill, memfd_create, execveat, mbind,
     *     set_mempolicy; on x86 also fork and vfork
     * @param refused the system calls that are denied
     */
    record Processor(
            int audit,
            int cloning,
            int pairing,
            MemoryCalls memory,
            SendCalls sending,
            String serving,
            String ofPrograms,
            String refused) {}

    /** The numbers of the system calls of these names. */
    record MemoryCalls(int mmap, int fcntl, int setsockopt) {}

    /*
     * In order: socket (which must be the first), kill, ptrace, syslog, personality, pivot_root, chroot, acct, mount, umount2, swapon,
     * swapoff, reboot, sethostname, setdomainname, init_module, delete_module, quotactl, add_key, request_key, keyctl,
     * unshare, move_pages, vmsplice, perf_event_open, fanotify_init, name_to_handle_at, open_by_handle_at, setns,
     * process_vm_readv, process_vm_writev, kcmp, finit_module, memfd_create, kexec_load, kexec_file_load, bpf, execveat,
     * userfaultfd, mbind, set_mempolicy, shmget, msgget, semget, mq_open, inotify_init1, inotify_add_watch; then on x86 only: fork, vfork, uselib,
     * modify_ldt, iopl, ioperm.
     */
    static final Map<String, Processor> PROCESSORS = Map.of(
            "amd64",
            new Processor(
                    0xc000003e,
                    56,
                    53,
                    new MemoryCalls(9, 72, 54),
                    new SendCalls(44, 46, 307),
                    "49 50 43 288",
                    "62 319 322 237 238 57 58",
                    """
                41 62 101 103 135 155 161 163 165 166 167 168 169 170 171 175 176 179 248 249 250 272 279 278 298
                300 303 304 308 310 311 312 313 319 246 320 321 322 323 237 238 29 68 64 240 294 254 253 57 58 134 154 172 173
                """),
            "aarch64",
            new Processor(
                    0xc00000b7,
                    220,
                    199,
                    new MemoryCalls(222, 25, 208),
                    new SendCalls(206, 211, 269),
                    "200 201 202 242",
                    "129 279 281 235 237",
                    """
                198 129 117 116 92 41 51 89 40 39 224 225 142 161 162 105 106 60 217 218 219 97 239 75 241 262
                264 265 268 270 271 272 273 279 104 294 280 281 282 235 237 194 186 190 180 26 27
                """));

    private SystemCallFilter() {}

    /**
     * Writes the filter for this CPU architecture to a file in the given directory. {@code reach} determines which
     * sockets are allowed.
     */
    static Path write(Path folder, Reach reach, boolean allowsPrograms) throws IOException {
        String name = System.getProperty("os.arch");
        Processor processor = PROCESSORS.get(name);
        if (processor == null) {
            throw new SandboxUnavailableException("there is no system call filter for the CPU architecture " + name);
        }
        Path file = folder.resolve("system-calls.bpf");
        return Files.exists(file)
                ? file
                : Files.write(file, program(processor, reach, allowsPrograms)); // a starting process may be reading it
    }

    static byte[] program(Processor processor, Reach reach) {
        return program(processor, reach, false);
    }

    static byte[] program(Processor processor, Reach reach, boolean allowsPrograms) {
        ByteBuffer program = ByteBuffer.allocate(8 * 320).order(ByteOrder.LITTLE_ENDIAN);
        put(program, LOAD, 0, 0, PROCESSOR_AT);
        put(program, EQUAL, 1, 0, processor.audit());
        put(program, RETURN, 0, 0, KILL);
        put(program, LOAD, 0, 0, NUMBER_AT);
        put(program, AT_LEAST, 0, 1, X32);
        put(program, RETURN, 0, 0, NOT_PERMITTED);
        String[] refused = processor.refused().strip().split("\\s+", -1);
        if (allowsPrograms) {
            allowPrograms(program, processor, Integer.parseInt(refused[0]));
        }
        if (reach == Reach.HOSTS) {
            allowSockets(program, Integer.parseInt(refused[0]), STREAM, TCP);
            refused[0] = processor.serving();
            refuseFastOpen(program, processor.sending().sendto(), FOURTH_ARGUMENT_AT);
            refuseFastOpen(program, processor.sending().sendmsg(), THIRD_ARGUMENT_AT);
            refuseFastOpen(program, processor.sending().sendmmsg(), FOURTH_ARGUMENT_AT);
        } else if (reach == Reach.INSIDE) {
            allowSockets(program, Integer.parseInt(refused[0]), STREAM, TCP, DATAGRAM, UDP);
        }
        for (String number : String.join(" ", refused).split(" ", -1)) {
            refuse(program, Integer.parseInt(number), NOT_PERMITTED);
        }
        for (int number : NEW_CALLS) {
            refuse(program, number, NOT_PERMITTED);
        }
        refuse(program, CLONE3, NOT_THERE);
        restrictMemory(program, processor.memory());
        put(program, EQUAL, 0, 6, processor.pairing());
        put(program, LOAD, 0, 0, FIRST_ARGUMENT_AT);
        put(program, EQUAL, 0, 3, UNIX_FAMILY);
        put(program, LOAD, 0, 0, SECOND_ARGUMENT_AT);
        put(program, ANY_BIT, 1, 0, DATAGRAM); // also matches SOCK_RAW, which means the same here
        put(program, RETURN, 0, 0, ALLOW);
        put(program, RETURN, 0, 0, NOT_PERMITTED);
        put(program, EQUAL, 1, 0, processor.cloning());
        put(program, RETURN, 0, 0, ALLOW);
        put(program, LOAD, 0, 0, FIRST_ARGUMENT_AT);
        put(program, AND, 0, 0, CLONE_THREAD | CLONE_FILES | CLONE_NEW);
        put(program, EQUAL, 0, 1, CLONE_THREAD | CLONE_FILES);
        put(program, RETURN, 0, 0, ALLOW);
        put(program, RETURN, 0, 0, NOT_PERMITTED);
        byte[] bytes = new byte[program.position()];
        program.flip().get(bytes);
        return bytes;
    }

    /** Emits instructions that allow what programs need. Other system calls continue after these instructions. */
    private static void allowPrograms(ByteBuffer program, Processor processor, int socket) {
        for (String number : processor.ofPrograms().split(" ", -1)) {
            refuse(program, Integer.parseInt(number), ALLOW);
        }
        refuse(program, processor.memory().mmap(), ALLOW);
        refuse(program, processor.pairing(), ALLOW);
        refuse(program, PIDFD_OPEN, ALLOW);
        put(program, EQUAL, 0, 4, processor.cloning());
        put(program, LOAD, 0, 0, FIRST_ARGUMENT_AT);
        put(program, ANY_BIT, 0, 1, CLONE_NEW);
        put(program, RETURN, 0, 0, NOT_PERMITTED);
        put(program, RETURN, 0, 0, ALLOW);
        put(program, EQUAL, 0, 4, socket);
        put(program, LOAD, 0, 0, FIRST_ARGUMENT_AT);
        refuse(program, UNIX_FAMILY, ALLOW);
        put(program, LOAD, 0, 0, NUMBER_AT);
    }

    /** TCP Fast Open connects without a call of {@code connect}, so the granted hosts would not be checked. */
    private static void refuseFastOpen(ByteBuffer program, int number, int flagsAt) {
        put(program, EQUAL, 0, 4, number);
        put(program, LOAD, 0, 0, flagsAt);
        put(program, ANY_BIT, 0, 1, FAST_OPEN);
        put(program, RETURN, 0, 0, NOT_PERMITTED);
        put(program, RETURN, 0, 0, ALLOW);
    }

    /** Emits instructions that decide on four system calls. Other system calls continue after these instructions. */
    private static void restrictMemory(ByteBuffer program, MemoryCalls calls) {
        put(program, EQUAL, 0, 5, calls.mmap());
        put(program, LOAD, 0, 0, FOURTH_ARGUMENT_AT);
        put(program, AND, 0, 0, SHARED_ANONYMOUS);
        refuse(program, SHARED_ANONYMOUS, NOT_PERMITTED);
        put(program, RETURN, 0, 0, ALLOW);

        put(program, EQUAL, 0, 4, calls.fcntl());
        put(program, LOAD, 0, 0, SECOND_ARGUMENT_AT);
        refuse(program, SET_PIPE_SIZE, NOT_PERMITTED);
        put(program, RETURN, 0, 0, ALLOW);

        put(program, EQUAL, 0, 6, calls.setsockopt());
        put(program, LOAD, 0, 0, SECOND_ARGUMENT_AT);
        put(program, EQUAL, 0, 3, SOCKET_LEVEL);
        put(program, LOAD, 0, 0, THIRD_ARGUMENT_AT);
        refuse(program, SEND_BUFFER, IGNORE);
        put(program, RETURN, 0, 0, ALLOW);

        put(program, EQUAL, 0, 4, CLOSE_RANGE);
        put(program, LOAD, 0, 0, THIRD_ARGUMENT_AT);
        put(program, ANY_BIT, 0, 1, CLOSE_RANGE_UNSHARE);
        put(program, RETURN, 0, 0, NOT_PERMITTED);
        put(program, RETURN, 0, 0, ALLOW);
    }

    /**
     * Emits instructions that allow only IPv4 and IPv6 sockets of the given types, each with its own protocol. Other
     * system calls continue after these instructions.
     *
     * @param types pairs of a socket type and the protocol that is allowed for it
     */
    private static void allowSockets(ByteBuffer program, int socket, int... types) {
        int checks = 3 * types.length; // six instructions per pair
        put(program, EQUAL, 0, checks + 6, socket);
        put(program, LOAD, 0, 0, FIRST_ARGUMENT_AT);
        put(program, EQUAL, 1, 0, IPV4_FAMILY);
        put(program, EQUAL, 0, checks + 2, IPV6_FAMILY);
        put(program, LOAD, 0, 0, SECOND_ARGUMENT_AT);
        put(program, AND, 0, 0, ONLY_TYPE);
        for (int i = 0; i < types.length; i += 2) {
            put(program, EQUAL, 0, 5, types[i]);
            put(program, LOAD, 0, 0, THIRD_ARGUMENT_AT);
            put(program, EQUAL, 1, 0, 0);
            put(program, EQUAL, 0, 1, types[i + 1]);
            put(program, RETURN, 0, 0, ALLOW);
            put(program, RETURN, 0, 0, NOT_PERMITTED);
        }
        put(program, RETURN, 0, 0, NOT_PERMITTED);
    }

    private static void refuse(ByteBuffer program, int number, int answer) {
        put(program, EQUAL, 0, 1, number);
        put(program, RETURN, 0, 0, answer);
    }

    /** Emits one instruction. The jump offsets are the numbers of instructions to skip. */
    private static void put(ByteBuffer program, int code, int ifTrue, int ifFalse, int value) {
        program.putShort((short) code).put((byte) ifTrue).put((byte) ifFalse).putInt(value);
    }
}
