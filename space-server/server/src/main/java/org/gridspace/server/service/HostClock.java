package org.gridspace.server.service;

import java.util.function.LongSupplier;
import org.gridspace.disk.Os;

/**
 * The clocks of a host's machine.
 *
 * @param wallMillis the time of day in milliseconds since the epoch, which can be set to any value at any time
 * @param nanoTime a monotonic time in nanoseconds, which stops while the machine sleeps
 * @param uptimeMillis a monotonic time that also counts sleep, or 0 if the system has none. Reading it may be slow
 */
public record HostClock(LongSupplier wallMillis, LongSupplier nanoTime, LongSupplier uptimeMillis) {
    /** The clocks of this machine. */
    public static final HostClock SYSTEM = new HostClock(System::currentTimeMillis, System::nanoTime, Os::uptimeMillis);
}
