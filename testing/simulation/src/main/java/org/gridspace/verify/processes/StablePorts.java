package org.gridspace.verify.processes;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Chooses loopback ports that stay free while their hosts are down, because they lie below the ports that operating
 * systems assign. A host that restarted on another port would be lost to clients that know only its address. Thread-safe.
 */
final class StablePorts {
    private static final int FIRST = 10_000;
    private static final int COUNT = 10_000;

    /** Keeps simultaneous runs apart. */
    private final int offset = ThreadLocalRandom.current().nextInt(COUNT);

    private int tried; // guarded by this

    /** Returns a free port that this object has not returned before. */
    synchronized int next() throws IOException {
        while (true) {
            int port = FIRST + (offset + tried++) % COUNT;
            try {
                new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
                return port;
            } catch (BindException e) {
                if (tried >= COUNT) {
                    throw e;
                }
            }
        }
    }
}
