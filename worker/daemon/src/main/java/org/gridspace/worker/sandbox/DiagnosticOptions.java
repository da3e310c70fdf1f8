package org.gridspace.worker.sandbox;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.gridspace.common.JvmArguments;
import org.gridspace.debug.DebuggerRelay;
import org.gridspace.sandbox.runtime.protocol.SandboxProcessSettings;
import org.jspecify.annotations.Nullable;

/**
 * The JVM options with which a program debugs or records its own tasks. Only the processes of jobs get them, because a
 * probe or a spare process would take the debugger's port or the recording's file. Thread-safe.
 */
final class DiagnosticOptions {
    private static final List<String> ALL = JvmOptions.programsOptions().stream()
            .filter(option -> !JvmOptions.localOptions().contains(option))
            .toList();

    @GuardedBy("this")
    private int recordings;

    @GuardedBy("this")
    private @Nullable SandboxProcess debugged;

    @GuardedBy("this")
    private @Nullable DebuggerRelay relay;

    static boolean areSet() {
        return !ALL.isEmpty();
    }

    static boolean hasDebugger() {
        return ALL.stream().anyMatch(JvmArguments::isDebugger);
    }

    /** Returns the options of the next process. One process at a time has the debugger, and each has its own recording. */
    synchronized List<String> next() {
        List<String> options = new ArrayList<>();
        for (String option : ALL) {
            if (JvmArguments.isRecording(option)) {
                options.add(
                        ++recordings == 1
                                ? option
                                : option.replaceFirst("(filename=[^,]*?)(\\.jfr)?(,|$)", "$1-" + recordings + "$2$3"));
                options.add("-D" + SandboxProcessSettings.RECORDED + "=true");
            } else if (debugged == null || !debugged.isAlive()) {
                options.add(option);
            } else {
                System.getLogger(DiagnosticOptions.class.getName())
                        .log(
                                System.Logger.Level.WARNING,
                                "A task runs without the debugger, because the process of an earlier task still has it; close earlier executors first");
            }
        }
        return options;
    }

    /**
     * Opens the debugger's port for a process that is about to start, and returns the options with which it must start.
     *
     * @param user the user ID that the process gets if this worker is root
     */
    synchronized List<String> withRelay(List<String> options, int user) throws IOException {
        List<String> changed = new ArrayList<>(options);
        for (int i = 0; i < changed.size(); i++) {
            if (JvmArguments.isDebugger(changed.get(i))) {
                closeRelay();
                relay = DebuggerRelay.open(changed.get(i), String.valueOf(user));
                if (relay != null) {
                    changed.set(i, relay.option());
                    System.getLogger(DiagnosticOptions.class.getName())
                            .log(System.Logger.Level.WARNING, relay.announcement());
                }
            }
        }
        return changed;
    }

    /** Frees the debugger's port if a process could not start with the given options. */
    synchronized void failed(List<String> options) {
        if (options.stream().anyMatch(JvmArguments::isDebugger)) {
            closeRelay();
        }
    }

    @GuardedBy("this")
    private void closeRelay() {
        if (relay != null) {
            relay.close();
        }
    }

    /** Records that a process has started with the given options, and returns it. */
    synchronized SandboxProcess started(SandboxProcess process, List<String> options) {
        if (options.stream().anyMatch(JvmArguments::isDebugger)) {
            debugged = process;
        }
        if (options.stream().anyMatch(JvmArguments::isRecording)) {
            process.letFinishOnClose();
        }
        return process;
    }
}
