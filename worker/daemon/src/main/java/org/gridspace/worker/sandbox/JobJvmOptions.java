package org.gridspace.worker.sandbox;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.gridspace.common.JvmArguments;
import org.gridspace.policy.SandboxProfile;
import org.gridspace.sandbox.runtime.protocol.SandboxProcessSettings;

/**
 * Decides which of the JVM options that a job asks for its sandbox process gets. The request is untrusted. An option
 * passes only if it is on the allow-list of {@link JvmArguments} and safe under the worker's policy, and the process
 * warns the program about every other one. The limits of the process never change. Immutable.
 */
final class JobJvmOptions {
    /** The JVM's own threads, about ten, also get the stack size of an option, and tasks need room for some more. */
    private static final int STACKS = 32;

    private static final int MAX_NAME_LENGTH = 40;

    private final long largestStackBytes;
    private final int java;
    private final List<String> local;

    /** @param local the options that all processes have, because the program that started this worker has set them */
    JobJvmOptions(SandboxProfile profile, int java, List<String> local) {
        this.largestStackBytes = new KernelLimits(profile).largestStack();

        this.java = java;
        this.local = List.copyOf(local);
    }

    /** Returns the additional options of a job's process. If there are none, any spare process can run the job. */
    List<String> granted(List<String> requested) {
        List<String> options = new ArrayList<>();
        List<String> missing = new ArrayList<>();
        List<String> needed = needed(requested);
        List<String> refused = needed.stream()
                .filter(option -> !JvmArguments.isTransferable(option))
                .toList();
        if (!refused.isEmpty()) {
            missing.add(names(refused) + ", because this worker does not accept that from a job");
        }
        for (String option : needed) {
            if (JvmArguments.isTransferable(option) && option.startsWith(JvmArguments.STACK)) {
                addStack(option, options, missing);
            } else if (JvmArguments.isTransferable(option)) {
                options.add(option);
            }
        }
        if (!missing.isEmpty()) {
            options.add(warning(String.join("; ", missing)));
        }
        return options;
    }

    /** Returns the options for a second attempt, after the JVM has refused to start with the granted ones. */
    List<String> afterFailure(List<String> requested) {
        return List.of(warning(
                names(needed(requested)) + ", because this worker's Java " + java + " does not start with that"));
    }

    /** Leaves out what the local options already set. A job names some options only by their start. */
    private List<String> needed(List<String> requested) {
        boolean hasStack = JvmArguments.stackBytes(local) > 0;
        return requested.stream()
                .filter(option -> local.stream().noneMatch(own -> own.startsWith(option)))
                .filter(option -> !(hasStack && option.startsWith(JvmArguments.STACK)))
                .toList();
    }

    private void addStack(String option, List<String> options, List<String> missing) {
        long bytes = JvmArguments.stackBytes(List.of(option));
        if (bytes <= largestStackBytes / STACKS) {
            options.add(option);
            return;
        }
        long granted = Math.min(bytes, largestStackBytes);
        options.add("-D" + SandboxProcessSettings.TASK_STACK + "=" + granted);
        missing.add(option + " in full, because of this worker's memory limit: a task has a stack of " + (granted >> 20)
                + " MiB, and the threads that it starts have the default size");
    }

    private static String names(List<String> options) {
        return options.stream()
                .map(option -> option.substring(0, Math.min(option.length(), MAX_NAME_LENGTH)))
                .map(option -> option.replaceAll("[^\\w.,:=+/-]", "?"))
                .collect(Collectors.joining(" and "));
    }

    private static String warning(String missing) {
        return "-D" + SandboxProcessSettings.MISSING_OPTIONS + "=JVM option " + missing
                + ". To set options for all tasks, use LocalOptions.jvmOptions, or " + JvmOptions.PROPERTY
                + " on a worker";
    }
}
