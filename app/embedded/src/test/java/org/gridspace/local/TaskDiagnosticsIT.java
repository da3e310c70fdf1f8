package org.gridspace.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.concurrent.CountDownLatch;
import jdk.jfr.Configuration;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.GridFuture;
import org.gridspace.grid.LocalOptions;
import org.gridspace.task.GridCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the ways to find out what a task is doing. */
class TaskDiagnosticsIT {
    @TempDir
    private Path folder;

    private static void awaitReply() throws InterruptedException {
        new CountDownLatch(1).await();
    }

    private static int loadRows() {
        var rows = new ArrayList<long[]>();
        while (rows.size() < Integer.MAX_VALUE) {
            rows.add(new long[10_000]);
        }
        return rows.size();
    }

    @Test
    void failure_atTheLimitOfTimeOrHeap_showsWhereTheTaskWas() {
        try (Grid grid = Grid.local(LocalOptions.builder()
                        .workers(1)
                        .memory("64m")
                        .time(Duration.ofSeconds(5))
                        .build());
                GridExecutor pool = grid.executor("stops")) {
            assertThatThrownBy(pool.submit(() -> loadRows())::get)
                    .hasMessageContaining("limit memory")
                    .hasStackTraceContaining("TaskDiagnosticsIT.loadRows");
            assertThatThrownBy(pool.submit(() -> {
                        awaitReply();
                        return null;
                    })::get)
                    .hasMessageContaining("limit wall-time")
                    .hasStackTraceContaining("TaskDiagnosticsIT.awaitReply(TaskDiagnosticsIT.java:");
        }
    }

    @Test
    void flightRecorder_startedByATask_records() throws Exception {
        try (Grid grid = Grid.local(1);
                GridExecutor pool = grid.executor("own recording")) {
            GridCallable<Long> task = () -> {
                Path file = Files.createTempFile("task", ".jfr");
                try (var recording = new Recording(Configuration.getConfiguration("profile"))) {
                    recording.start();
                    recording.dump(file);
                }
                return Files.size(file);
            };
            assertThat(pool.submit(task).get()).isPositive();
        }
    }

    @Test
    void jvmOptions_flightRecording_isWrittenWhenTheGridCloses() throws Exception {
        Path file = folder.resolve("prof/task.jfr");
        try (Grid grid = Grid.local(LocalOptions.builder()
                        .workers(1)
                        .jvmOptions("-XX:StartFlightRecording=filename=" + file)
                        .build());
                GridExecutor pool = grid.executor("recorded")) {
            assertThat(pool.submit(() -> 6 * 7).get()).isEqualTo(42);
        }

        assertThat(RecordingFile.readAllEvents(file)).isNotEmpty();
    }

    @Test
    void close_withOtherFilesAmongTheRecordings_savesOnlyTheRecordings() throws Exception {
        Path mine = Files.writeString(folder.resolve("thesis.txt"), "mine");
        try (var diagnostics = new TaskDiagnostics()) {
            Path writable = diagnostics
                    .prepare(LocalOptions.builder()
                            .jvmOptions("-XX:StartFlightRecording=filename=" + folder.resolve("task.jfr"))
                            .build())
                    .write()
                    .get(0);
            Files.writeString(writable.resolve("thesis.txt"), "the task's");
            Files.writeString(writable.resolve("task-2.jfr"), "recording");
            Files.createSymbolicLink(writable.resolve("task-3.jfr"), mine);
            Files.createDirectory(writable.resolve("task-4.jfr"));
        }

        assertThat(mine).hasContent("mine");
        assertThat(folder.toFile().list()).containsExactlyInAnyOrder("thesis.txt", "task-2.jfr");
    }

    @Test
    void jvmOptions_debugger_canConnectToTheJobsProcess() throws Exception {
        int port;
        try (var free = new ServerSocket(0)) {
            port = free.getLocalPort();
        }
        byte[] handshake = "JDWP-Handshake".getBytes(StandardCharsets.US_ASCII);
        String agent = "-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=127.0.0.1:" + port;
        try (Grid grid = Grid.local(
                        LocalOptions.builder().workers(2).jvmOptions(agent).build());
                GridExecutor pool = grid.executor("debugged")) {
            assertThat(pool.submit(() -> 6 * 7).get()).isEqualTo(42);

            try (var debugger = new Socket("127.0.0.1", port)) {
                debugger.getOutputStream().write(handshake);
                assertThat(debugger.getInputStream().readNBytes(handshake.length))
                        .isEqualTo(handshake);
            }
        }
    }

    @Test
    void output_ofAnotherProgram_isTheTasksOutput() throws Exception {
        try (Grid grid = Grid.local(
                        LocalOptions.builder().workers(1).unconfined().build());
                GridExecutor pool = grid.executor("programs")) {
            GridFuture<Integer> future =
                    pool.submit(() -> new ProcessBuilder("sh", "-c", "cat; echo one; printf two >&2")
                            .inheritIO()
                            .start()
                            .waitFor());

            assertThat(future.get()).isZero();
            assertThat(future.output()).containsExactly("one", "two");
        }
    }
}
