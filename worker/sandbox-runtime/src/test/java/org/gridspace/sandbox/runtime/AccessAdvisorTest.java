package org.gridspace.sandbox.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.FilePermission;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Permissions;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.gridspace.sandbox.runtime.AccessAdvisor.Use;
import org.gridspace.travel.WarningReceiver;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the advice of a process without OS isolation, whose home folder is its own temporary folder. */
class AccessAdvisorTest {
    private final Path file =
            Path.of(System.getProperty("java.io.tmpdir"), UUID.randomUUID().toString());
    private final List<String> warnings = new ArrayList<>();
    private final AccessAdvisor advisor = new AccessAdvisor(WarningReceiver.showing(warnings::add), new Permissions());

    @Test
    void file_thatIsMissingInTheReplacedHome_isReported() {
        advisor.onUse(file, Use.UNKNOWN);
        advisor.onUse(file, Use.READ);
        advisor.onTaskEnd();

        assertThat(warnings).singleElement().asString().contains(file.toString(), "user.home");
    }

    @Test
    void file_thatTheTaskWritesAndDeletes_isNotReported() {
        advisor.onUse(file, Use.READ);
        advisor.onUse(file, Use.WRITE);
        advisor.onUse(file, Use.READ);
        advisor.onTaskEnd();

        assertThat(warnings).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "/inputs, tempFolder()",
        "/var/cache/gridspace-cache-0/inputs, tempFolder()",
        "/srv/inputs, --write /srv/inputs/a"
    })
    void write_toAReadOnlyFolder_getsTheAdviceThatHelps(String folder, String remedy) {
        var permissions = new Permissions();
        permissions.add(new FilePermission(folder + "/-", "read"));

        new AccessAdvisor(WarningReceiver.showing(warnings::add), permissions)
                .explain(new AccessDeniedException(folder + "/a/b.txt", null, "Read-only file system"));

        assertThat(warnings).singleElement().asString().contains(remedy);
    }

    @Test
    void write_toTheCopyOfASmallInput_isAdvisedToUseAnotherCopy(@TempDir Path scratch) throws IOException {
        Path copy = Files.createFile(Files.createTempDirectory(scratch, "files").resolve("b.txt"));

        advisor.explain(new AccessDeniedException(copy.toString()));

        assertThat(warnings).singleElement().asString().contains("tempFolder()").doesNotContain("--write");
    }
}
