package org.gridspace.verify.simulation;

import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.spi.AbstractSelectableChannel;
import java.nio.channels.spi.AbstractSelectionKey;
import java.nio.channels.spi.AbstractSelector;
import java.nio.channels.spi.SelectorProvider;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A {@link Selector} for a single simulated channel. */
final class SimulatedSelector extends AbstractSelector {
    private final Set<SelectionKey> selected = new HashSet<>();
    private @Nullable Key key;
    private @Nullable SimulatedThread waiter;
    private boolean woken;

    SimulatedSelector() {
        super(SelectorProvider.provider());
    }

    /** The registration of a channel, with its interest set. */
    private static final class Key extends AbstractSelectionKey {
        private final SimulatedSelector selector;
        private final SimulatedChannel channel;
        private volatile int interest;

        Key(SimulatedSelector selector, SimulatedChannel channel, int interest) {
            this.selector = selector;
            this.channel = channel;
            this.interest = interest;
        }

        @Override
        public SelectableChannel channel() {
            return channel;
        }

        @Override
        public Selector selector() {
            return selector;
        }

        @Override
        public int interestOps() {
            return interest;
        }

        @Override
        public SelectionKey interestOps(int operations) {
            interest = operations;
            return this;
        }

        @Override
        public int readyOps() {
            int ready = (channel.isReadable() ? OP_READ : 0) | (channel.isWritable() ? OP_WRITE : 0);
            return isValid() ? ready & interest : 0;
        }
    }

    /** Wakes the selecting thread if the channel has become ready. */
    void changed() {
        if (waiter != null && isReady()) {
            waiter.unblock();
        }
    }

    private boolean isReady() {
        return key != null && key.readyOps() != 0;
    }

    @Override
    protected SelectionKey register(AbstractSelectableChannel channel, int operations, @Nullable Object attachment) {
        var watched = (SimulatedChannel) channel;
        key = new Key(this, watched, operations);
        key.attach(attachment);
        watched.watchedBy(this);
        return key;
    }

    @Override
    public int select(long millis) {
        if (!woken && !isReady()) {
            SimulatedThread caller = SimulatedThread.current();
            waiter = caller;
            try {
                caller.blockInterruptibly(millis == 0 ? Long.MAX_VALUE : millis * 1_000_000);
            } finally {
                waiter = null;
            }
        }
        woken = false;
        return selectNow();
    }

    @Override
    public int select() {
        return select(0);
    }

    @Override
    public int selectNow() {
        return isReady() ? 1 : 0;
    }

    @Override
    public Selector wakeup() {
        woken = true;
        if (waiter != null) {
            waiter.unblock();
        }
        return this;
    }

    @Override
    protected void implCloseSelector() {
        wakeup();
    }

    @Override
    public Set<SelectionKey> keys() {
        return key == null ? Set.of() : Set.of(key);
    }

    @Override
    public Set<SelectionKey> selectedKeys() {
        return selected;
    }
}
