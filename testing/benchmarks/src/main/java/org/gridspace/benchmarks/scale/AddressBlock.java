package org.gridspace.benchmarks.scale;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;

/**
 * A block of loopback addresses that belongs to one simulated grid. Each node listens on an address of its own, so its
 * connections are encrypted like those between machines, and the kernel's table shows which node they lead to.
 * Thread-safe.
 */
final class AddressBlock implements AutoCloseable {
    static final int SIZE = 1 << 12;

    private static final int LOOPBACK = 127 << 24;
    private static final int FIRST_BLOCK = 16;
    private static final int BLOCKS = (1 << 24) / SIZE - 1;
    private static final int CLAIM_PORT = 14_159;
    private static final int ATTEMPTS = 20;

    private final int first;
    private final ServerSocket claim;

    private AddressBlock(int first) throws IOException {
        this.first = first;
        claim = new ServerSocket(CLAIM_PORT, 1, InetAddress.getByName(text(0)));
    }

    /** Claims a block that no other benchmark on this machine is using. */
    static AddressBlock claim() throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                return new AddressBlock(
                        LOOPBACK + SIZE * ThreadLocalRandom.current().nextInt(FIRST_BLOCK, BLOCKS));
            } catch (BindException e) {
                if (attempt == ATTEMPTS) {
                    throw new IOException("cannot listen on port " + CLAIM_PORT + " of a loopback address", e);
                }
            }
        }
    }

    /** Returns the address with the given index in dotted form. */
    String text(int index) {
        int address = first + index;
        return "127." + (address >> 16 & 0xff) + "." + (address >> 8 & 0xff) + "." + (address & 0xff);
    }

    /** Returns the index of an IPv4 address, or -1 if it is outside this block. */
    int indexOf(int address) {
        return (address & -SIZE) == first ? address - first : -1;
    }

    @Override
    public void close() throws IOException {
        claim.close();
    }
}
