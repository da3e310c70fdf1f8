package org.gridspace.worker;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.gridspace.code.TaskOutcomeSerializer;
import org.gridspace.task.GridCallable;
import org.gridspace.worker.sandbox.TaskReply;
import org.gridspace.worker.sandbox.TaskRequestHandler;
import org.gridspace.worker.sandbox.TaskRunner;

/** A task that runs until a test lets it end, and then returns or throws its label. */
record ScriptedTask(String label, boolean fails, CompletableFuture<Void> started, CompletableFuture<Void> mayEnd) {
    private static final Pattern LABEL = Pattern.compile("<task \\d+>");

    ScriptedTask(int number, boolean fails) {
        this("<task " + number + ">", fails, new CompletableFuture<>(), new CompletableFuture<>());
    }

    /** Returns the object to submit. */
    GridCallable<String> body() {
        return new Body(label);
    }

    private record Body(String text) implements GridCallable<String> {
        @Override
        public String call() {
            return text;
        }
    }

    /** Stands in for a sandbox process. It recognizes a task by the label in its serialized form. */
    static final class Runner implements TaskRunner {
        private final Function<String, ScriptedTask> byLabel;
        private final CompletableFuture<Void> closed = new CompletableFuture<>();

        Runner(Function<String, ScriptedTask> byLabel) {
            this.byLabel = byLabel;
        }

        @Override
        public TaskReply run(byte[] bytes, TaskRequestHandler port) {
            ScriptedTask task = byLabel.apply(LABEL.matcher(new String(bytes, StandardCharsets.ISO_8859_1))
                    .results()
                    .findFirst()
                    .orElseThrow()
                    .group());
            task.started.complete(null);
            CompletableFuture.anyOf(task.mayEnd, closed).join();
            port.end();
            try {
                return closed.isDone() || task.fails
                        ? new TaskReply.Threw("Failure", closed.isDone() ? "stopped" : task.label, "", null)
                        : new TaskReply.Returned(TaskOutcomeSerializer.of(task.label));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public long processorNanos() {
            return 0;
        }

        @Override
        public boolean isComputing() {
            return true;
        }

        @Override
        public void close() {
            closed.complete(null);
        }
    }
}
