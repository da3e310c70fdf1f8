package org.gridspace.verify.simulation;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketImpl;
import java.net.SocketOption;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SocketChannel;
import java.nio.channels.spi.SelectorProvider;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The client's end of a simulated connection, as a {@link SocketChannel}. Only the methods that the client library uses
 * are implemented.
 */
final class SimulatedChannel extends SocketChannel implements SimulatedConnection.Endpoint {
    private static final int CONNECTING_MICROS = 300;
    private static final int FULL_PERCENT = 3;
    private static final int FULL_MICROS = 500;

    private final SimulatedMachine machine;
    private final SimulationKernel kernel;
    private final SimulatedNetwork network;
    private final SimulatedConnection link;
    private final Deque<ByteBuffer> received = new ArrayDeque<>();
    private @Nullable SimulatedSelector selector;
    private boolean connected;
    private boolean hungUp;
    private boolean full;
    private boolean used;

    SimulatedChannel(SimulatedMachine machine, SimulationKernel kernel, SimulatedNetwork network) {
        super(SelectorProvider.provider());
        this.machine = machine;
        this.kernel = kernel;
        this.network = network;
        this.link = new SimulatedConnection(kernel, this);
    }

    /** Returns the connection, or {@code null} if the channel is not connected. */
    @Nullable
    SimulatedConnection link() {
        return connected && isOpen() ? link : null;
    }

    void watchedBy(SimulatedSelector watching) {
        selector = watching;
    }

    boolean isReadable() {
        return hungUp || !received.isEmpty();
    }

    boolean isWritable() {
        return !full;
    }

    // Called by the network

    @Override
    public void received(byte[] bytes) {
        received.add(ByteBuffer.wrap(bytes));
        notifySelector();
    }

    @Override
    public void disconnected() {
        hungUp = true;
        notifySelector();
    }

    @Override
    public void sessionClosed() {
        machine.sessionClosed();
    }

    private void notifySelector() {
        if (selector != null) {
            selector.changed();
        }
    }

    /** Notifies the server's end that the client process has died or closed the channel. */
    void processDied() {
        if (connected) {
            link.closeByClient();
        }
    }

    // Called by the client library

    private void connect(InetSocketAddress address, int timeoutMillis) throws IOException {
        SimulatedThread caller = SimulatedThread.current();
        caller.block(kernel.around(CONNECTING_MICROS) * 1000);
        if (!network.connect(link, address)) {
            if (kernel.percent(20)) { // A machine that is powered off does not respond.
                caller.block(timeoutMillis * 1_000_000L);
                throw new SocketTimeoutException("connect timed out");
            }
            throw new ConnectException("Connection refused");
        }
        connected = true;
        machine.connected();
    }

    @Override
    public int read(ByteBuffer into) throws IOException {
        if (!isOpen()) {
            throw new ClosedChannelException();
        }
        ByteBuffer segment = received.peek();
        if (segment == null) {
            if (hungUp && kernel.percent(50)) {
                throw new IOException("Connection reset by peer");
            }
            return hungUp ? -1 : 0;
        }
        int before = into.position();
        while (segment != null && into.hasRemaining()) {
            while (segment.hasRemaining() && into.hasRemaining()) {
                into.put(segment.get());
            }
            if (!segment.hasRemaining()) {
                received.remove();
            }
            segment = received.peek();
        }
        return into.position() - before;
    }

    /**
     * Accepts all bytes, or occasionally only some of them and then none for a while. The first write on a connection
     * is always complete.
     */
    @Override
    public int write(ByteBuffer from) throws IOException {
        if (!isOpen()) {
            throw new ClosedChannelException();
        }
        if (full) {
            return 0;
        }
        int length = from.remaining();
        if (used && length > 1 && kernel.percent(FULL_PERCENT)) {
            length = kernel.below(length);
            full = true;
            kernel.inMicros(kernel.around(FULL_MICROS), () -> {
                full = false;
                notifySelector();
            });
        }
        used = true;
        byte[] bytes = new byte[length];
        from.get(bytes);
        byte[] sent = machine.sent(bytes);
        if (sent.length > 0 && !machine.isDead()) {
            link.sendToServer(sent);
        }
        return length;
    }

    @Override
    public Socket socket() {
        try {
            return new Socket((SocketImpl) null) {
                @Override
                public void connect(SocketAddress endpoint, int timeout) throws IOException {
                    SimulatedChannel.this.connect((InetSocketAddress) endpoint, timeout);
                }
            };
        } catch (SocketException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    protected void implCloseSelectableChannel() {
        processDied();
    }

    @Override
    protected void implConfigureBlocking(boolean block) {}

    @Override
    public <T> SocketChannel setOption(SocketOption<T> name, T value) {
        return this;
    }

    @Override
    public boolean isConnected() {
        return connected;
    }

    @Override
    public boolean isConnectionPending() {
        return false;
    }

    // Methods that the client library does not use

    @Override
    public <T> T getOption(SocketOption<T> name) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Set<SocketOption<?>> supportedOptions() {
        return Set.of();
    }

    @Override
    public SocketChannel bind(SocketAddress local) {
        throw new UnsupportedOperationException();
    }

    @Override
    public SocketChannel shutdownInput() {
        throw new UnsupportedOperationException();
    }

    @Override
    public SocketChannel shutdownOutput() {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean connect(SocketAddress remote) {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean finishConnect() {
        throw new UnsupportedOperationException();
    }

    @Override
    public SocketAddress getRemoteAddress() {
        throw new UnsupportedOperationException();
    }

    @Override
    public SocketAddress getLocalAddress() {
        throw new UnsupportedOperationException();
    }

    @Override
    public long read(ByteBuffer[] into, int offset, int length) {
        throw new UnsupportedOperationException();
    }

    @Override
    public long write(ByteBuffer[] from, int offset, int length) {
        throw new UnsupportedOperationException();
    }
}
