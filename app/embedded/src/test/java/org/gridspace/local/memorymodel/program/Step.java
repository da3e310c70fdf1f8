package org.gridspace.local.memorymodel.program;

import java.io.Serializable;
import java.util.List;

/** One action of a thread. */
public sealed interface Step extends Serializable {
    /** Records the value of a location in the program's result. */
    record Read(int id, Location location) implements Step {}

    record Write(Location location, int value) implements Step {}

    record Add(Location location, int value) implements Step {}

    /** Sends a channel's signal with the given number. Signals are numbered from 1. */
    record Send(Synchronizer channel, int number) implements Step {}

    /** Waits for a channel's signal with the given number. */
    record Receive(Synchronizer channel, int number) implements Step {}

    record Arrive(Synchronizer barrier) implements Step {}

    /** Repeatedly increments two locations in one critical section. */
    record Increment(Synchronizer mutex, Location first, Location second, int times) implements Step {}

    /** Repeatedly reads the difference of two locations in a critical section, and records the sum in the result. */
    record Compare(int id, Synchronizer mutex, Location first, Location second, int times) implements Step {}

    /** Runs steps while holding a mutex that no other thread uses. */
    record Holding(Synchronizer mutex, List<Step> steps) implements Step {}

    /** Saves a task's position, from which another attempt continues. A task's checkpoints are numbered from 1. */
    record Checkpoint(int number) implements Step {}

    /** Waits until the task to which this thread or subtask belongs has saved the given checkpoint. */
    record AwaitCheckpoint(int number) implements Step {}

    record Fork(int thread) implements Step {}

    record Join(int thread) implements Step {}
}
