package org.gridspace.local.launch;

import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The resources that Slurm has granted to this process. Slurm does not always enforce them, so the process may see more. Each is 0 if it is
 * unknown or unlimited.
 */
record SlurmAllocation(long cores, long memoryBytes, long leftMillis) {
    private static final Pattern TIME = Pattern.compile("(?:(\\d{1,5})-)?(?:(\\d{1,2}):)?(\\d{1,2}):(\\d\\d)");
    private static final Pattern MEMORY = Pattern.compile("[ ,]mem=(\\d{1,12}(?:\\.\\d+)?)([KMGTP])");
    private static final TimeUnit[] UNITS = {TimeUnit.DAYS, TimeUnit.HOURS, TimeUnit.MINUTES, TimeUnit.SECONDS};

    /** @param job the time left and the allocated resources, as {@code squeue} prints them. Before 23.02, no variable has the memory. */
    static SlurmAllocation of(Map<String, String> environment, String job) {
        long cores = number(environment, "SLURM_CPUS_ON_NODE");
        long mebibytes =
                Math.max(number(environment, "SLURM_MEM_PER_NODE"), cores * number(environment, "SLURM_MEM_PER_CPU"));
        Matcher memory = MEMORY.matcher(job);
        if (mebibytes == 0 && memory.find()) {
            mebibytes =
                    (long) Math.scalb(Double.parseDouble(memory.group(1)), 10 * ("KMGTP".indexOf(memory.group(2)) - 1));
        }
        Matcher time = TIME.matcher(job.strip().split(" ", 2)[0]);
        long millis = 0;
        for (int i = 0; time.matches() && i < UNITS.length; i++) {
            millis += time.group(i + 1) == null ? 0 : UNITS[i].toMillis(Long.parseLong(time.group(i + 1)));
        }
        return new SlurmAllocation(cores, mebibytes << 20, millis);
    }

    private static long number(Map<String, String> environment, String name) {
        String value = environment.getOrDefault(name, "");
        return value.matches("\\d{1,9}") ? Long.parseLong(value) : 0;
    }
}
