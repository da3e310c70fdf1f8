package org.gridspace.testkit.queue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/**
 * The time that all processors of the machine have spent since it started, from {@code /proc/stat}. Immutable.
 *
 * @param idleTicks the part in which they had nothing to do, or waited for a disk
 */
public record MachineLoad(long idleTicks, long allTicks) {
    /** The columns {@code user} to {@code steal}; those after them are counted in {@code user} already. */
    private static final int COLUMNS = 8;

    private static final int IDLE = 3;
    private static final int IO_WAIT = 4;

    /** Returns the present totals; zeros where the system has no {@code /proc}. */
    public static MachineLoad now() {
        try {
            String[] words = Files.readAllLines(Path.of("/proc/stat")).get(0).split(" +");
            long[] ticks = Stream.of(words)
                    .skip(1)
                    .limit(COLUMNS)
                    .mapToLong(Long::parseLong)
                    .toArray();
            return new MachineLoad(
                    ticks[IDLE] + ticks[IO_WAIT], Arrays.stream(ticks).sum());
        } catch (IOException notLinux) {
            return new MachineLoad(0, 0);
        }
    }

    /** Returns the share of processor time, from 0 to 1, that has stayed unused since an earlier reading; empty if that is unknown. */
    public OptionalDouble idleShareSince(MachineLoad earlier) {
        long all = allTicks - earlier.allTicks;
        return all <= 0 ? OptionalDouble.empty() : OptionalDouble.of((double) (idleTicks - earlier.idleTicks) / all);
    }
}
