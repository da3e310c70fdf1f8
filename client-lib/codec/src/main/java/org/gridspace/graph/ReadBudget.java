package org.gridspace.graph;

import java.io.ObjectInputFilter;
import java.util.concurrent.TimeUnit;

/**
 * Limits the memory and the work that reading one untrusted graph may take, in proportion to its size. Confined to one
 * thread.
 */
final class ReadBudget implements ObjectInputFilter {
    private static final long BASE_BYTES = 1 << 20;
    private static final long BYTES_PER_BYTE = 64;
    private static final long BASE_STEPS = 1 << 20;
    private static final long STEPS_PER_BYTE = 16;
    private static final long BASE_COMPARISONS = 1 << 27;
    private static final long COMPARISONS_PER_BYTE = 256;
    private static final long BASE_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long NANOS_PER_BYTE = 1_000;
    private static final int REFERENCE_BYTES = 4;

    /** The number of recursive calls that fit on a stack of the default size. */
    private static final int MAX_LAPS = 1 << 14;

    private final AllowedClasses allowed;
    private long bytes;
    private long steps;
    private long comparisons;
    private long nanos;

    /** The class of the object that is being read, which a refusal names. */
    private Class<?> current = Object.class;

    private boolean isExhausted;
    private boolean isTimed;
    private long startNanos;

    ReadBudget(long length, AllowedClasses allowed) {
        this.allowed = allowed;
        bytes = BASE_BYTES + BYTES_PER_BYTE * length;
        steps = BASE_STEPS + STEPS_PER_BYTE * length;
        comparisons = BASE_COMPARISONS + COMPARISONS_PER_BYTE * length;
        nanos = BASE_NANOS + NANOS_PER_BYTE * length;
    }

    /** Attributes the following costs to an object of the given class. */
    void begin(Class<?> type) {
        current = type;
    }

    /** Accounts for memory before it is allocated. */
    void allocate(long count) throws RefusedClassException {
        if (!tryAllocate(count)) {
            throw tooLarge();
        }
    }

    private boolean tryAllocate(long count) {
        if (count > bytes) {
            isExhausted = !allowed.isAccepted(current);
            return !isExhausted;
        }
        bytes -= Math.max(0, count);
        return true;
    }

    /** Returns whether an allocation has been rejected. */
    boolean isExhausted() {
        return isExhausted;
    }

    RefusedClassException tooLarge() {
        return new RefusedClassException(
                current, "needs more memory to deserialize than is allowed for data of this size");
    }

    /** Accounts for the table that a JDK collection is about to allocate. */
    @Override
    public Status checkInput(FilterInfo info) {
        return tryAllocate(REFERENCE_BYTES * info.arrayLength()) ? Status.ALLOWED : Status.REJECTED;
    }

    /** Accounts for objects that a hash code visits. */
    void visit(long count) throws RefusedClassException {
        steps -= count;
        if (steps < 0) {
            throw tooSlow();
        }
    }

    /** Accounts for comparisons of colliding keys. */
    void compare(long count) throws RefusedClassException {
        comparisons -= count;
        if (comparisons < 0) {
            throw tooSlow();
        }
    }

    /**
     * Checks that a hash code which may recurse through a cycle would overflow the stack soon. Nothing is charged,
     * because reading ends with the first overflow.
     */
    void checkCycle(long stepsPerLap) throws RefusedClassException {
        if (stepsPerLap > comparisons / MAX_LAPS) {
            throw tooSlow();
        }
    }

    /** Starts the clock, which runs only while hash tables and priority queues insert their keys. */
    void startClock() {
        isTimed = true;
        startNanos = System.nanoTime();
    }

    void checkClock() throws RefusedClassException {
        if (isTimed && System.nanoTime() - startNanos > nanos) {
            throw tooSlow();
        }
    }

    void stopClock() {
        if (isTimed) {
            nanos -= System.nanoTime() - startNanos;
            isTimed = false;
        }
    }

    RefusedClassException tooSlow() {
        return new RefusedClassException(current, "takes longer to deserialize than is allowed for data of this size");
    }
}
