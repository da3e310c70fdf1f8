package org.gridspace.cli.system.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.gridspace.cli.system.Launched;
import org.gridspace.testkit.PreviousRelease;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests benchmarking two releases alternately. The runs are too short for the measurements to be meaningful. */
@Timeout(1_800) // may have to build the previous release first
class BenchAgainstIT {
    @TempDir
    Path folder;

    private Launched bench(Path release) {
        return Launched.gridspaceIn(folder, List.of(), "bench", "--against", release.toString(), "--quick");
    }

    @Test
    void bench_againstThePreviousRelease_comparesEachOperation() throws Exception {
        try (Launched run = bench(PreviousRelease.dist())) {
            int code = run.awaitExit(Launched.LONGEST);
            assertThat(run.out()).as("%s", run.err()).anyMatch(line -> line.matches("take +[0-9.]+ +[0-9.]+ +[0-9.]+"));
            assertThat(run.out()).anyMatch(line -> line.matches("write, kept on disk +[0-9.]+ +[0-9.]+ +[0-9.]+"));
            assertThat(run.out()).anyMatch(line -> line.matches("trivial task, .* +[0-9.]+"));
            assertThat(code).isZero();
        }
    }

    @Test
    void bench_onlyWhatNoOperationIsCalled_isRefused() throws Exception {
        try (Launched run = Launched.gridspaceIn(folder, List.of(), "bench", "--against", ".", "--only", "sleep")) {
            assertThat(run.awaitExit(Duration.ofMinutes(1))).isEqualTo(2);
            assertThat(run.err()).singleElement().asString().contains("no operation name contains this text");
        }
    }

    @Test
    void bench_againstAFolderWithoutARelease_isRefused() throws Exception {
        try (Launched run = bench(folder)) {
            assertThat(run.awaitExit(Duration.ofMinutes(1))).isEqualTo(2);
            assertThat(run.err())
                    .singleElement()
                    .asString()
                    .contains("not an archive or a directory with the Gridspace jars in lib");
        }
    }
}
