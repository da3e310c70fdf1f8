package org.gridspace.disk;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Kills the running {@linkplain ProcessTree commands} of this process if the process itself is killed. A shell reads their marks
 * from a pipe, and acts when the pipe ends. Does nothing until it is started, and only works on Linux. Thread-safe.
 */
public final class OrphanKiller {
    /** Scans again until no process is left to kill, because a command may just have started another one. */
    private static final String SCRIPT = """
            trap '' HUP INT QUIT TERM
            while read -r change mark; do
                if [ "$change" = + ]; then eval "mark_$mark="; else unset "mark_$mark"; fi
            done
            marks= killed=
            for name in $(set | grep -o '^mark_[0-9]*'); do marks=$marks${marks:+|}${name#mark_}; done
            found=$marks
            while [ -n "$found" ]; do
                found=
                for file in $(grep -lsE "^Max file locks +($marks) " /proc/[0-9]*/limits); do
                    pid=${file#/proc/}; pid=${pid%/limits}
                    case "$killed " in *" $pid "*) ;; *) kill -KILL "$pid" && killed="$killed $pid" found=yes ;; esac
                done
            done
            """;

    private static volatile @Nullable Shell shell;

    private record Shell(Process process, PrintStream input) {}

    private OrphanKiller() {}

    /** Starts to watch the commands that start from now on. */
    public static synchronized void start() throws IOException {
        if (shell == null && Os.isLinux()) {
            var builder = new ProcessBuilder("sh", "-c", SCRIPT, "gridspace-orphan-killer");
            builder.environment().keySet().retainAll(Set.of("PATH"));
            Process process = builder.redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            shell = new Shell(process, new PrintStream(process.getOutputStream(), true, StandardCharsets.US_ASCII));
        }
    }

    static void add(String mark) {
        send("+ " + mark);
    }

    static void remove(String mark) {
        send("- " + mark);
    }

    private static void send(String line) {
        Shell present = shell;
        if (present != null) {
            present.input.println(line); // ignores a shell that someone has killed
        }
    }

    /** Ends the shell, because this process has ended its commands and is about to exit. */
    static void stop() {
        Shell present = shell;
        if (present != null) {
            present.process
                    .destroyForcibly()
                    .onExit()
                    .completeOnTimeout(null, 1, TimeUnit.SECONDS)
                    .join();
        }
    }
}
