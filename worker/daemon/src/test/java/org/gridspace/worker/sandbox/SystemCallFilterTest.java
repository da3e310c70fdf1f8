package org.gridspace.worker.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.stream.Stream;
import org.gridspace.worker.sandbox.SystemCallFilter.Processor;
import org.gridspace.worker.sandbox.TaskNetwork.Reach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the seccomp filters for both CPU architectures in a small interpreter for the instructions that they use. */
class SystemCallFilterTest {
    private static final int ALLOWED = 0x7fff0000;
    private static final int REFUSED = 0x00050001;
    private static final int KILLED = 0x80000000;
    private static final int CLOEXEC = 0x80000;
    private static final int NONBLOCK = 0x800;

    private static int run(byte[] program, int audit, int number, int... arguments) {
        ByteBuffer data = ByteBuffer.allocate(64).order(ByteOrder.LITTLE_ENDIAN);
        data.putInt(0, number).putInt(4, audit);
        for (int i = 0; i < arguments.length; i++) {
            data.putLong(16 + 8 * i, arguments[i] & 0xffffffffL);
        }
        ByteBuffer code = ByteBuffer.wrap(program).order(ByteOrder.LITTLE_ENDIAN);
        int accumulator = 0;
        for (int at = 0; ; at++) {
            int operation = code.getShort(8 * at);
            int ifTrue = code.get(8 * at + 2) & 0xff;
            int ifFalse = code.get(8 * at + 3) & 0xff;
            int value = code.getInt(8 * at + 4);
            switch (operation) {
                case 0x20 -> accumulator = data.getInt(value);
                case 0x54 -> accumulator &= value;
                case 0x15 -> at += accumulator == value ? ifTrue : ifFalse;
                case 0x35 -> at += Integer.compareUnsigned(accumulator, value) >= 0 ? ifTrue : ifFalse;
                case 0x45 -> at += (accumulator & value) != 0 ? ifTrue : ifFalse;
                case 0x06 -> {
                    return value;
                }
                default -> throw new AssertionError("instruction " + Integer.toHexString(operation));
            }
        }
    }

    private static int run(String name, Reach reach, int number, int... arguments) {
        Processor processor = SystemCallFilter.PROCESSORS.get(name);
        return run(SystemCallFilter.program(processor, reach), processor.audit(), number, arguments);
    }

    private static int socket(String name) {
        return name.equals("amd64") ? 41 : 198;
    }

    @ParameterizedTest
    @CsvSource({
        "2, 1, 0, true",
        "2, 1, 6, true",
        "10, 1, 0, true",
        "10, 1, 6, true",
        "2, 2, 0, false", // UDP
        "2, 2, 17, false",
        "10, 2, 0, false",
        "2, 3, 1, false", // raw
        "2, 1, 132, false", // SCTP
        "2, 1, 262, false", // MPTCP
        "2, 5, 132, false", // sequenced packets
        "1, 1, 0, false", // Unix
        "16, 3, 0, false", // netlink
        "17, 3, 768, false", // packet sockets
        "40, 1, 0, false", // vsock
        "0, 1, 0, false",
    })
    void socket_withNetwork_isForTcpOnly(int family, int type, int protocol, boolean allowed) {
        for (String name : SystemCallFilter.PROCESSORS.keySet()) {
            for (int flags : new int[] {0, CLOEXEC, NONBLOCK, CLOEXEC | NONBLOCK}) {
                assertThat(run(name, Reach.HOSTS, socket(name), family, type | flags, protocol) == ALLOWED)
                        .as(name)
                        .isEqualTo(allowed);
            }
            assertThat(run(name, Reach.NOWHERE, socket(name), family, type, protocol))
                    .isEqualTo(REFUSED);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "2, 1, 6, true",
        "10, 1, 0, true",
        "2, 2, 0, true",
        "10, 2, 17, true",
        "2, 1, 17, false",
        "2, 2, 136, false", // UDP-Lite
        "2, 3, 1, false", // raw
        "2, 1, 262, false", // MPTCP
        "1, 1, 0, false", // Unix
        "16, 3, 0, false", // netlink
        "40, 1, 0, false", // vsock
    })
    void socket_inANetworkOfItsOwn_isForTcpAndUdp(int family, int type, int protocol, boolean allowed) {
        for (String name : SystemCallFilter.PROCESSORS.keySet()) {
            assertThat(run(name, Reach.INSIDE, socket(name), family, type | CLOEXEC, protocol) == ALLOWED)
                    .as(name)
                    .isEqualTo(allowed);
        }
        assertThat(run("amd64", Reach.INSIDE, 49)).isEqualTo(ALLOWED);
    }

    @ParameterizedTest
    @CsvSource({
        "bind, 49, 200",
        "listen, 50, 201",
        "accept, 43, 202",
        "accept4, 288, 242",
        "ptrace, 101, 117",
        "kill, 62, 129",
        "bpf, 321, 280",
        "mq_open, 240, 180",
        "memfd_create, 319, 279",
        "io_uring_setup, 425, 425",
    })
    void call_thatNoTaskNeeds_isRefusedWithNetwork(String call, int amd64, int aarch64) {
        assertThat(run("amd64", Reach.HOSTS, amd64)).as(call).isEqualTo(REFUSED);
        assertThat(run("aarch64", Reach.HOSTS, aarch64)).as(call).isEqualTo(REFUSED);
    }

    @ParameterizedTest
    @CsvSource({
        "shared anonymous mapping, 9, 222, 0 0 3 0x21, 0x00050001",
        "validated shared anonymous mapping, 9, 222, 0 0 3 0x4023, 0x00050001",
        "private anonymous mapping, 9, 222, 0 0 3 0x22, 0x7fff0000",
        "shared mapping of a file, 9, 222, 0 0 3 0x01, 0x7fff0000",
        "shmget, 29, 194, 0, 0x00050001",
        "larger pipe, 72, 25, 5 1031, 0x00050001",
        "other fcntl, 72, 25, 5 4, 0x7fff0000",
        "send buffer, 54, 208, 5 1 7, 0x00050000",
        "receive buffer, 54, 208, 5 1 8, 0x7fff0000",
        "TCP option 7, 54, 208, 5 6 7, 0x7fff0000",
        "datagram pair, 53, 199, 1 0x80002, 0x00050001",
        "stream pair, 53, 199, 1 0x80001, 0x7fff0000",
        "thread with its own descriptors, 56, 220, 0x003d0b00, 0x00050001",
        "close_range that unshares, 436, 436, 3 9 2, 0x00050001",
        "close_range, 436, 436, 3 9 0, 0x7fff0000",
    })
    void call_thatAllocatesMemory_isAllowedOnlyIfTheWorkerCanMeasureIt(
            String call, int amd64, int aarch64, String arguments, int answer) {
        int[] values = Stream.of(arguments.split(" ")).mapToInt(Integer::decode).toArray();
        for (Reach reach : Reach.values()) {
            assertThat(run("amd64", reach, amd64, values)).as(call).isEqualTo(answer);
            assertThat(run("aarch64", reach, aarch64, values)).as(call).isEqualTo(answer);
        }
    }

    @ParameterizedTest
    @EnumSource(Reach.class)
    void program_eitherWay_letsThreadsAndPairsThroughAndNoProcesses(Reach reach) {
        int thread = 0x003d0f00;
        assertThat(run("amd64", reach, 56, thread)).isEqualTo(ALLOWED);
        assertThat(run("amd64", reach, 56, 17)).isEqualTo(REFUSED);
        assertThat(run("amd64", reach, 56, thread | 0x10000000)).isEqualTo(REFUSED);
        assertThat(run("amd64", reach, 57)).isEqualTo(REFUSED);
        assertThat(run("amd64", reach, 435)).isEqualTo(0x00050026);
        assertThat(run("amd64", reach, 53, 1)).isEqualTo(ALLOWED);
        assertThat(run("amd64", reach, 53, 2)).isEqualTo(REFUSED);
        assertThat(run("amd64", reach, 1)).isEqualTo(ALLOWED);
        assertThat(run("amd64", reach, 0x40000000 | 41, 2, 1, 0)).isEqualTo(REFUSED);
        assertThat(run("aarch64", reach, 220, thread)).isEqualTo(ALLOWED);
        assertThat(run("aarch64", reach, 199, 1)).isEqualTo(ALLOWED);
        assertThat(run(SystemCallFilter.program(SystemCallFilter.PROCESSORS.get("amd64"), reach), 0x40000003, 1))
                .isEqualTo(KILLED);
    }

    @ParameterizedTest
    @CsvSource({"amd64, 44, 3", "amd64, 46, 2", "amd64, 307, 3", "aarch64, 206, 3", "aarch64, 211, 2", "aarch64, 269, 3"
    })
    void send_withGrantedHosts_cannotConnect(String name, int number, int flagsAt) {
        var arguments = new int[4];
        assertThat(run(name, Reach.HOSTS, number, arguments)).isEqualTo(ALLOWED);
        arguments[flagsAt] = 0x20000000;
        assertThat(run(name, Reach.HOSTS, number, arguments)).isEqualTo(REFUSED);
    }
}
