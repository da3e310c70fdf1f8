package org.gridspace.server.transaction;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.CountDownLatch;
import org.gridspace.jeri.OwnSockets;
import org.gridspace.keys.DoorSocket;
import org.gridspace.keys.Keys;
import org.jspecify.annotations.Nullable;

/**
 * Lets callers wait until everybody is there whom they may ask for: a manager that finds its participant missing takes it for gone, and the
 * transaction for committed there. Of one space: no other one's objects share its port. Thread-safe.
 */
final class PatientSockets extends OwnSockets {
    private final CountDownLatch complete = new CountDownLatch(1);
    private volatile @Nullable ServerSocket latest;

    PatientSockets(String host) {
        super(host);
    }

    @Override
    public ServerSocket createServerSocket() throws IOException {
        var socket = new DoorSocket(Keys.ofProcess(), null) {
            @Override
            public Socket accept() throws IOException {
                try {
                    complete.await();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                    throw new InterruptedIOException("interrupted before anybody was heard");
                }
                return super.accept();
            }
        };
        latest = socket;
        return socket;
    }

    /** Callers are heard from here on. */
    void hear() {
        complete.countDown();
    }

    /** Where it listens; 0 if nowhere. */
    int port() {
        ServerSocket socket = latest;
        return socket == null ? 0 : Math.max(0, socket.getLocalPort());
    }

    @Override
    public boolean equals(Object other) {
        return this == other;
    }

    @Override
    public int hashCode() {
        return System.identityHashCode(this);
    }
}
