package org.gridspace.server.contract;

import static org.assertj.core.api.Assertions.assertThat;

import net.jini.space.JavaSpace;

/** Lets tests use leases that really expire, without depending on the speed of the machine. */
public final class ShortLeases {
    /** The milliseconds of a lease that a test must use or renew before it expires, even if the JVM pauses. */
    public static final long USABLE = 3_000;

    private static final long ROUNDING_MILLIS = 20;

    private ShortLeases() {}

    /**
     * Waits by the space's clock until a lease of the given duration, which has just been granted, has ended. A lease's own
     * expiration is too early for this: it counts from the sending of the request, and space time stops while the host is paused.
     */
    public static void outlast(JavaSpace space, long leaseMillis) throws Exception {
        assertThat(space.read(new Note("never written", 0), null, leaseMillis + ROUNDING_MILLIS))
                .isNull();
    }
}
