package org.gridspace.worker.sandbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.gridspace.policy.PolicyProblem;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GrantedMountsTest {
    @TempDir
    private Path root;

    private static List<String> mounts(Path outer, String actions, Path inner) throws Exception {
        String grant = "permission java.io.FilePermission \"%s/-\", \"%s\";";
        return GrantedMounts.of(
                new SandboxRule("1s", "1s", grant.formatted(outer, actions) + grant.formatted(inner, "read"))
                        .profile());
    }

    @Test
    void of_pathDeepInAWritableDirectory_mountsTheDirectoriesBetween() throws Exception {
        Path out = root.toRealPath().resolve("out");
        Path inner = Files.createDirectories(out.resolve("a/b"));
        assertThat(String.join(" ", mounts(out, "read,write", inner)))
                .isEqualTo("--bind O O --bind O/a O/a --ro-bind O/a/b O/a/b".replace("O", out.toString()));
        assertThat(mounts(out, "read", inner)).doesNotContain("--bind");
    }

    @Test
    void of_linkIntoOrOutOfAWritableDirectory_isRefused() throws Exception {
        Path out = root.resolve("out");
        Path inner = Files.createDirectories(out.resolve("a/b"));
        Path outwards = Files.createSymbolicLink(out.resolve("link"), Files.createDirectory(root.resolve("data")));
        Path inwards = Files.createSymbolicLink(root.resolve("link"), inner);
        for (Path link : List.of(outwards, inwards)) {
            assertThatThrownBy(() -> mounts(out, "read,write", link))
                    .isInstanceOf(PolicyProblem.class)
                    .hasMessageContaining(link.toString())
                    .hasMessageContaining("real paths");
        }
    }
}
