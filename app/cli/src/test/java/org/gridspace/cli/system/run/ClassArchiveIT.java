package org.gridspace.cli.system.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.gridspace.cli.system.Launched;
import org.gridspace.cli.system.Unpacked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that commands load their classes from the build's class archive. They also work without the archive, so no
 * other test would notice that it is missing or incomplete.
 */
class ClassArchiveIT {
    /** The real script takes many seconds, and the other test checks its result, so this one uses a stand-in. */
    @Test
    void unpackedLauncher_afterAProgramHasRun_usesAnArchiveInTheCache(@TempDir Path home) throws Exception {
        Path launcher = Unpacked.into(home).launcher();
        Files.writeString(launcher.resolveSibling("share-classes.sh"), "echo \"$1\" >> \"$2/classes.jsa\"\n");
        String script = """
                export JAVA_HOME=%s XDG_CACHE_HOME=%s/cache
                %3$s run --help > /dev/null
                until [ -s "$XDG_CACHE_HOME"/gridspace/launcher/*/classes.jsa ]; do sleep 0.1; done
                %3$s run --help > /dev/null
                cat "$XDG_CACHE_HOME"/gridspace/launcher/*/classes.jsa
                JAVA_TOOL_OPTIONS=-XX:+PrintCommandLineFlags %3$s --version
                """.formatted(System.getProperty("java.home"), home, launcher);
        try (Launched shell = Launched.shell(List.of(), script)) {
            assertThat(shell.awaitExit(Launched.LONGEST)).as("%s", shell.err()).isZero();
            assertThat(shell.out().get(0)).isEqualTo(home.toRealPath().toString());
            assertThat(shell.out().get(1)).contains("-XX:SharedArchiveFile=" + home + "/cache/gridspace/launcher/");
        }
    }

    @Test
    void worker_started_takesItsClassesFromTheArchive(@TempDir Path folder) throws Exception {
        Path log = folder.resolve("classes.log");
        List<String> logged = List.of("-Xlog:class+load:file=" + log);

        try (Launched tracker = Launched.gridspace("tracker", "--port", "0", "--http", "0")) {
            String address = tracker.awaitReady().get(3).substring("jini://".length());
            try (Launched worker = Launched.gridspaceIn(folder, logged, "worker", "--tracker", address)) {
                worker.awaitReady();
            }
        }

        assertThat(Files.readAllLines(log))
                .filteredOn(line -> line.contains(" org.gridspace.worker.WorkerNode "))
                .singleElement()
                .asString()
                .contains("shared objects file");
    }
}
