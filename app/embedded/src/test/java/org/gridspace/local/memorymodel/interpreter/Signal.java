package org.gridspace.local.memorymodel.interpreter;

import java.time.Duration;
import java.util.UUID;
import org.gridspace.task.JobBound;

/** The entry with which one thread signals another. */
public final class Signal extends JobBound {
    /** The lease of these entries and their transactions, and the longest wait for them. */
    static final Duration LONG_TIME = Duration.ofMinutes(10);

    private static final long serialVersionUID = 1L;

    public String name;
    public Integer number;

    static Signal of(UUID job, String name, int number) {
        var signal = new Signal();
        signal.job = job;
        signal.name = name;
        signal.number = number;
        return signal;
    }
}
