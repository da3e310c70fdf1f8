package org.gridspace.console.each;

import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.gridspace.disk.ProcessTree;
import org.gridspace.task.GridFile;
import org.jspecify.annotations.Nullable;

/** Runs the process of a command. Stateless. */
final class CommandProcess {

    private static final long END_OF_OUTPUT_SECONDS = 3;

    private CommandProcess() {}

    /**
     * Runs a command, and returns its exit code.
     *
     * @param directory its working directory, or null for that of this process
     * @param streams the folder that gets the files {@code out} and {@code err}
     */
    static int run(ShellCommand command, @Nullable Path directory, Path streams) throws Exception {
        ShellCommand.Settings settings = command.settings();
        GridFile part = command.part();
        boolean isLive = settings.streams() != null;
        var builder = new ProcessBuilder();
        if (!isLive) { // a command can truncate such a file by opening /dev/stdout, which would confuse its reader
            builder.redirectOutput(streams.resolve("out").toFile())
                    .redirectError(streams.resolve("err").toFile());
        }
        Map<String, String> environment = builder.environment();
        settings.variables()
                .forEach((name, value) -> environment.compute(name, (same, old) -> value.isEmpty() ? null : value));
        environment.put("PARALLEL_SEQ", Long.toString(command.number()));
        builder.directory(directory == null ? null : directory.toFile());
        builder.redirectInput(
                part == null ? ProcessBuilder.Redirect.from(new File("/dev/null")) : ProcessBuilder.Redirect.PIPE);
        try (InputStream input = part == null ? null : part.open();
                OutputStream out =
                        isLive ? new FileOutputStream(streams.resolve("out").toFile(), true) : null;
                OutputStream err =
                        isLive ? new FileOutputStream(streams.resolve("err").toFile(), true) : null;
                ProcessTree tree = ProcessTree.start(builder, command.line())) {
            Process process = tree.shell();
            List<FutureTask<Long>> copies = out == null || err == null
                    ? List.of()
                    : List.of(copy(process.getInputStream(), out), copy(process.getErrorStream(), err));
            FutureTask<Long> feeding = input == null ? null : feed(input, process);
            if (!process.waitFor(
                    settings.timeoutMillis() == 0 ? Integer.MAX_VALUE * 1_000L : settings.timeoutMillis(),
                    TimeUnit.MILLISECONDS)) {
                return ShellCommand.TIMED_OUT;
            } else if (feeding != null && feeding.isDone()) {
                feeding.get();
            }
            for (FutureTask<Long> copy : copies) {
                await(copy);
            }
            return process.exitValue();
        }
    }

    private static FutureTask<Long> copy(InputStream from, OutputStream to) {
        var copy = new FutureTask<>(() -> from.transferTo(to));
        new Thread(copy, "gridspace-each-copy").start(); // It ends with the stream.
        return copy;
    }

    private static void await(FutureTask<Long> copy) throws InterruptedException, ExecutionException {
        try {
            copy.get(END_OF_OUTPUT_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            return; // the command has left a process behind that keeps the stream open
        }
    }

    /** Fails if the input cannot be read, but not if the command stops reading it. */
    private static FutureTask<Long> feed(InputStream input, Process process) {
        var feeding =
                new FutureTask<Long>(() -> {
                    byte[] buffer = new byte[1 << 16];
                    long bytes = 0;
                    for (int count = input.read(buffer);
                            count >= 0 && write(buffer, count, process);
                            count = input.read(buffer)) {
                        bytes += count;
                    }
                    return bytes;
                }) {
                    @Override
                    protected void done() { // only now does the command see the end of its input
                        write(null, 0, process);
                    }
                };
        new Thread(feeding, "gridspace-each-input").start(); // It ends with the command.
        return feeding;
    }

    /** @param bytes null to close the stream */
    private static boolean write(byte @Nullable [] bytes, int count, Process process) {
        try {
            OutputStream out = process.getOutputStream();
            if (bytes == null) {
                out.close();
            } else {
                out.write(bytes, 0, count);
            }
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
