package org.gridspace.local.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.gridspace.job.OwnerSecret;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SupervisedWorkerTest {
    /** Stands in for a JVM that writes its archive at exit, once it gets a line through a named pipe. */
    private static final String WORKER = """
            #!/bin/sh
            mkfifo "$0.go" && exec 3<> "$0.go"
            echo READY worker
            while read -r line; do :; done
            echo STOPPED
            read -r line <&3
            echo complete > "${1#*=}"
            """;

    @Test
    void close_workerThatRecordsAnArchive_returnsAndLetsItFinish(@TempDir Path folder) throws Exception {
        Path script = Files.writeString(folder.resolve("worker"), WORKER);
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
        Path archive = folder.resolve("archive");
        var worker = new SupervisedWorker(
                List.of(script.toString()),
                OwnerSecret.load(folder.resolve("secret")),
                new WorkerClassArchive(archive, false));
        worker.start();
        worker.ready().get();
        ProcessHandle process = worker.processes().get(0);

        worker.close();

        assertThat(process.isAlive()).isTrue();
        Files.writeString(folder.resolve("worker.go"), "go\n");
        process.onExit().get();
        assertThat(archive).hasContent("complete");
    }
}
