package org.gridspace.local.launch;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.gridspace.common.DaemonThreads;
import org.gridspace.disk.Os;
import org.gridspace.disk.TreeDeleter;
import org.gridspace.disk.UserFolder;
import org.gridspace.grid.ProgressBar;
import org.gridspace.grid.terminal.StatusLine;
import org.jspecify.annotations.Nullable;

/**
 * Makes the questions of one login wait until the terminal is free. ssh and its jump hosts ask through a script, which creates an empty
 * file and waits until this class has filled it. The answer never passes through this process. Thread-safe.
 */
final class Prompter implements AutoCloseable {
    private static final long POLL_MILLIS = 50;
    private static final String PREFIX = "gridspace-login-";

    /** A login keeps the terminal for this long after an answer, because a second factor or a second attempt may follow. */
    private static final long NEXT_QUESTION_MILLIS = 4_000;

    /** Chooses between the terminal and the user's own program as ssh does. */
    private static final String SCRIPT = """
            #!/bin/sh
            program=%d own=%s wish=%s question=${0%%/*}/question dialog=$DISPLAY$WAYLAND_DISPLAY
            case $wish in force) dialog=yes ;; never) dialog= ;; prefer) ;; *) ! (: < /dev/tty) 2> /dev/null || dialog= ;; esac
            if [ "$SSH_ASKPASS_PROMPT" = none ]; then
              [ -z "$dialog" ] || exec "$own" "$@"
              exec printf '\\r\\n%%s\\r\\n' "$1" > /dev/tty
            fi
            [ -n "$dialog" ] || (: < /dev/tty) 2> /dev/null || exit 1
            discard_typing() { stty -icanon min 0 time 0; cat > /dev/null; stty "$modes"; }
            trap 'rm -f "$question"; [ -z "$modes" ] || { discard_typing; echo; } <> /dev/tty >&0' EXIT
            trap 'exit 1' HUP INT TERM
            modes=
            : > "$question"
            until [ -s "$question" ]; do
              [ -e "$question" ] && kill -0 $program || { kill $PPID; exit 1; }
              sleep 0.1
            done
            [ -z "$dialog" ] || { "$own" "$@"; exit; }
            case $1 in *yes/no* | *"'yes'"*) ;; *) { modes=$(stty -g) && discard_typing && stty -echo; } < /dev/tty || exit ;; esac
            printf %%s "$1" > /dev/tty
            IFS= read -r answer < /dev/tty && printf '%%s\\n' "$answer"
            """;

    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile @Nullable Path folder;

    /** Returns the variables that make ssh use the script. Without them, ssh asks at once. */
    Map<String, String> install() {
        if (Os.isWindows()) {
            return Map.of();
        }
        try {
            Path script = writeScript(Files.createTempDirectory(PREFIX));
            if (!Files.isExecutable(script)) { // the file system is mounted with noexec
                TreeDeleter.tryDelete(script.resolveSibling(""));
                script = writeScript(Files.createTempDirectory(Files.createDirectories(UserFolder.cache()), PREFIX));
            }
            return Files.isExecutable(script)
                    ? Map.of("SSH_ASKPASS", script.toString(), "SSH_ASKPASS_REQUIRE", "force")
                    : Map.of();
        } catch (IOException e) {
            Launch.LOG.log(Level.DEBUG, "Cannot write the script that asks for passwords", e);
            return Map.of();
        }
    }

    private Path writeScript(Path made) throws IOException {
        folder = made.toAbsolutePath();
        String text = SCRIPT.formatted(
                ProcessHandle.current().pid(),
                Shell.quote(System.getenv().getOrDefault("SSH_ASKPASS", "ssh-askpass")),
                Shell.quote(System.getenv().getOrDefault("SSH_ASKPASS_REQUIRE", "")));
        return Os.setMode(Files.writeString(made.toAbsolutePath().resolve("ask"), text), "rwx------");
    }

    /**
     * Lets the script ask whenever this login has the terminal. Does not block.
     *
     * @param onWaiting runs repeatedly while a question is unanswered
     */
    void serve(Shell shell, Semaphore terminal, Runnable onWaiting) {
        Path made = folder;
        if (made == null) {
            return;
        }
        Path question = made.resolve("question");
        DaemonThreads.start("gridspace-launch-prompts", () -> {
            try {
                while (pause()) {
                    if (Files.exists(question)) {
                        onWaiting.run();
                        if (terminal.tryAcquire()) {
                            ask(question, shell, terminal, onWaiting);
                        }
                    }
                }
            } catch (IOException | InterruptedException e) {
                Launch.LOG.log(Level.DEBUG, "A login has ended during its question", e);
            }
        });
    }

    private void ask(Path question, Shell shell, Semaphore terminal, Runnable onWaiting)
            throws IOException, InterruptedException {
        try {
            hideBars(true);
            for (long idleMillis = 0; idleMillis < NEXT_QUESTION_MILLIS && pause(); idleMillis += POLL_MILLIS) {
                long length = question.toFile().length();
                if (Files.exists(question)) {
                    idleMillis = 0;
                    onWaiting.run();
                    if (length == 0) {
                        showInstructions(shell);
                        Files.writeString(question, "go", StandardOpenOption.WRITE);
                    }
                }
            }
        } finally {
            hideBars(false);
            terminal.release();
        }
    }

    /** ssh prints a server's instructions, and its refusal of the last answer, on standard error. */
    private static void showInstructions(Shell shell) {
        String instructions = shell.lastErrors();
        shell.forgetErrors();
        if (!instructions.isEmpty()) {
            Launch.LOG.log(Level.WARNING, "ssh: " + instructions);
        }
    }

    private static void hideBars(boolean isHidden) {
        if (ProgressBar.isTerminal()) {
            StatusLine.onTerminal().setHidden(isHidden);
        }
    }

    /** Waits briefly, and returns whether the login goes on. */
    private boolean pause() throws InterruptedException {
        return !closed.await(POLL_MILLIS, TimeUnit.MILLISECONDS);
    }

    @Override
    public void close() {
        closed.countDown();
        Path made = folder;
        if (made != null) {
            TreeDeleter.tryDelete(made);
        }
    }
}
