package org.gridspace.local.memorymodel.program;

import java.io.Serializable;
import java.util.List;

/**
 * A multi-threaded program without data races or deadlocks, whose result does not depend on the schedule. The result
 * consists of all values that its threads read.
 *
 * @param namedStores whether each shared object is in a named heap instead of the job's heap
 * @param threads the threads, beginning with the main thread
 * @param mastersWait whether masters wait for synchronizers, and not only for their tasks
 */
public record Program(
        long seed, List<Boolean> namedStores, List<Synchronizer> synchronizers, List<Code> threads, boolean mastersWait)
        implements Serializable {
    /** The steps of one thread. */
    public record Code(Start start, List<Step> steps) implements Serializable {}

    /** Returns the name of a synchronizer's object, lock or entry. It differs between programs. */
    public String nameOf(Synchronizer synchronizer) {
        return seed + " synchronizer " + synchronizer.id();
    }

    @Override
    public String toString() {
        var text = new StringBuilder("Program of seed " + seed + "\n");
        for (int i = 0; i < namedStores.size(); i++) {
            text.append("store%d is in %s%n".formatted(i, namedStores.get(i) ? "a named heap" : "the job's heap"));
        }
        for (int i = 0; i < threads.size(); i++) {
            text.append("thread %d (%s)%n".formatted(i, threads.get(i).start()));
            threads.get(i).steps().forEach(step -> text.append("    " + step + "\n"));
        }
        return text.toString();
    }
}
