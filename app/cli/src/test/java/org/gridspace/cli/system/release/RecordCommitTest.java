package org.gridspace.cli.system.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.gridspace.cli.system.Launched;
import org.gridspace.testkit.SourceCheckout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code packaging/record-commit.sh}, which gives {@code gridspace --version} its commit. */
class RecordCommitTest {
    private static final String REPOSITORY = """
            set -e; cd '%s'; mkdir packaging other
            cp '%s' . && cp '%s' packaging
            export GIT_CONFIG_GLOBAL=/dev/null GIT_COMMITTER_DATE=2026-01-31T12:00:00Z
            git init -q && git add . && git -c user.name=A -c user.email=a@a.invalid commit -qm first
            git rev-parse HEAD | cut -c -9
            %s
            packaging/record-commit.sh out/commit.txt && cat out/commit.txt""";

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "true; %s of 2026-01-31",
                "echo >> .gitattributes; %s of 2026-01-31, with uncommitted changes",
                "cd other && git -C .. archive HEAD | tar -x; %s of 2026-01-31",
                "cd other && cp -r ../packaging .; unknown"
            })
    void script_inEachKindOfSourceTree_namesOnlyItsOwnCommit(String step, String expected, @TempDir Path folder)
            throws InterruptedException {
        String script = REPOSITORY.formatted(
                folder, SourceCheckout.file(".gitattributes"), SourceCheckout.file("packaging/record-commit.sh"), step);

        try (Launched shell = Launched.shell(List.of(), script)) {
            assertThat(shell.awaitExit(Launched.LONGEST)).as("%s", shell.err()).isZero();
            assertThat(shell.out().get(1))
                    .isEqualTo(expected.formatted(shell.out().get(0)));
        }
    }
}
