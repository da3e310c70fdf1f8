package org.gridspace.worker.sandbox;

import java.util.List;
import java.util.UUID;
import org.gridspace.sandbox.runtime.protocol.FrameOutput;
import org.gridspace.sandbox.runtime.protocol.FrameType;

/**
 * A request to run a batch of consecutively numbered tasks, one after another.
 *
 * @param firstNumber the number of the first task within its job
 * @param maxValueBytes the size limit for one returned value; after a larger value, no further task starts
 * @param freeBytes the size limit for all returned values together; once it is reached, no further task starts
 * @param nanos the time after which no further task starts
 */
public record BatchRequest(
        UUID job, int firstNumber, List<byte[]> tasks, int maxValueBytes, int freeBytes, long nanos) {
    /** Builds the frame that requests these tasks. */
    FrameOutput writeTo(FrameOutput out) {
        out.begin(FrameType.RUN_BATCH)
                .longNumber(job.getMostSignificantBits())
                .longNumber(job.getLeastSignificantBits())
                .number(firstNumber)
                .number(tasks.size())
                .number(maxValueBytes)
                .number(freeBytes)
                .longNumber(nanos);
        for (byte[] task : tasks) {
            out.bytes(task);
        }
        return out;
    }
}
