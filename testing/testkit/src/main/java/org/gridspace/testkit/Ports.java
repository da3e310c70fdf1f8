package org.gridspace.testkit;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Ports for what listens later, or never. One that the system has handed out and got back won't do: it may go to another test meanwhile, and the
 * members of a tracker that had it before still ask there. Thread-safe.
 */
public final class Ports {
    /** Below those that systems hand out. */
    private static final int FIRST = 20_000;

    private static final int END = 32_000;
    private static final int TRIES = 1_000;

    /** The UDP port of the same number tells other processes that it's taken, until this one ends. */
    private static final Queue<DatagramSocket> CLAIMS = new ConcurrentLinkedQueue<>();

    private Ports() {}

    /** A TCP port of the loopback address at which nothing listens, and which no other test gets while this process lives. */
    public static int reserve() {
        IOException last = null;
        for (int i = 0; i < TRIES; i++) {
            int port = ThreadLocalRandom.current().nextInt(FIRST, END);
            try {
                CLAIMS.add(new DatagramSocket(port, InetAddress.getLoopbackAddress()));
                new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
                return port;
            } catch (IOException e) {
                last = e;
            }
        }
        throw new IllegalStateException("No port is free from " + FIRST + " to " + END, last);
    }
}
