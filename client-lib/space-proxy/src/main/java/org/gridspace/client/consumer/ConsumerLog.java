package org.gridspace.client.consumer;

import java.lang.System.Logger.Level;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import org.gridspace.common.ExitDrain;
import org.gridspace.common.QuantityFormat;
import org.gridspace.common.TokenBucket;
import org.jspecify.annotations.Nullable;

/** Logs the messages of one consumer, and limits those that can occur for every entry. Thread-safe. */
public final class ConsumerLog {
    private static final System.Logger LOG = System.getLogger("org.gridspace.client.EntryConsumer");

    /** A warning costs ten tokens, so there are ten at once, and then one in ten seconds. */
    private static final int WARNING_COST = 10;

    private final String name;
    private final LongSupplier clock;
    private final TokenBucket warnings;
    private final TokenBucket deaths; // separate, so that the warnings of earlier attempts leave room for them
    private final AtomicInteger omitted = new AtomicInteger();
    private final AtomicBoolean hasAnnouncedLimit = new AtomicBoolean();

    /** @param name the subject of each message */
    public ConsumerLog(String name, LongSupplier clock) {
        this.name = name;
        this.clock = clock;
        this.warnings = new TokenBucket(1, 10L * WARNING_COST, clock.getAsLong());
        this.deaths = new TokenBucket(1, 10L * WARNING_COST, clock.getAsLong());
    }

    /** Logs a change of the consumer's state. */
    public void tell(String what) {
        write(Level.WARNING, what, null);
    }

    /** Logs why the consumer ends for good. */
    public void error(String what) {
        write(Level.ERROR, what, null);
    }

    /** Logs a warning, unless there have been many recently. */
    public void warn(String what) {
        warn(warnings, what, null);
    }

    /** Logs a failed attempt. The stack trace is part of the warning only if the entry is dead. */
    public void failed(String what, @Nullable Throwable thrown, boolean isDead) {
        warn(isDead ? deaths : warnings, what, isDead ? thrown : null);
        if (thrown != null && !isDead) {
            LOG.log(Level.DEBUG, "The handler has thrown this exception", thrown);
        }
    }

    private void warn(TokenBucket limit, String what, @Nullable Throwable thrown) {
        if (limit.tryTake(WARNING_COST, clock.getAsLong())) {
            int count = omitted.getAndSet(0);
            write(
                    Level.WARNING,
                    count == 0
                            ? what
                            : what + " (" + QuantityFormat.count(count, "earlier warning was", "earlier warnings were")
                                    + " omitted)",
                    thrown);
        } else if (omitted.incrementAndGet() == 1 && !hasAnnouncedLimit.getAndSet(true)) {
            tell("omits warnings while there are many; `gridspace dead` lists all dead entries");
        }
    }

    /** Logging libraries close in shutdown hooks of their own, so an exiting JVM uses standard error. */
    @SuppressWarnings("checkstyle:RegexpSinglelineJava")
    private void write(Level level, String what, @Nullable Throwable thrown) {
        if (ExitDrain.isExiting()) {
            System.err.println(name + " " + what);
        } else {
            LOG.log(level, name + " " + what, thrown);
        }
    }
}
