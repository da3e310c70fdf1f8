package org.gridspace.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junitpioneer.jupiter.RestoreSystemProperties;

/** Tests how several file permissions are merged. */
class FilePermissionMergerTest {
    @TempDir
    Path root;

    private Path data;
    private Path inner;
    private Path file;

    @BeforeEach
    void make() throws Exception {
        data = Files.createDirectory(root.resolve("data"));
        inner = Files.createDirectory(data.resolve("inner"));
        file = Files.writeString(root.resolve("one.txt"), "1");
    }

    private static String grant(Object target, String actions) {
        return "permission java.io.FilePermission \"" + target + "\", \"" + actions + "\";";
    }

    private static SandboxProfile compile(String... permissions) throws PolicyProblem {
        return SandboxProfile.compile(PolicyFile.parse("p", "grant {" + String.join("\n", permissions) + "};"));
    }

    private static void assertRefused(String permission, String reason) {
        assertThatThrownBy(() -> compile(permission))
                .isInstanceOf(PolicyProblem.class)
                .hasMessageContaining(reason);
    }

    @Test
    void compile_directoryAndAllBeneath_isOneWholePath() throws Exception {
        SandboxProfile profile = compile(grant(data, "read"), grant(data + "/-", "read"), grant(inner + "/*", "read"));
        assertThat(profile.paths()).containsExactly(GrantedPath.whole(data, false));
        assertThat(profile.permissions()).hasSize(3);
        assertThat(profile.restrictionsBeyondIsolation()).isEmpty();
    }

    @Test
    void compile_actionsInSeveralPermissions_addUp() throws Exception {
        SandboxProfile profile = compile(grant(data + "/-", "read"), grant(data + "/-", "write , delete"));
        assertThat(profile.paths()).containsExactly(GrantedPath.whole(data, true));
        assertThat(profile.restrictionsBeyondIsolation()).isEmpty();
    }

    @Test
    void compile_readOnlyPartOfAWritableDirectory_isWritableAsInJava() throws Exception {
        assertThat(compile(grant(inner + "/-", "read"), grant(data + "/-", "read,write,delete"))
                        .paths())
                .containsExactly(GrantedPath.whole(data, true));
        assertThat(compile(grant(data + "/-", "read"), grant(inner + "/-", "read,write,delete"))
                        .paths())
                .containsExactly(GrantedPath.whole(data, false), GrantedPath.whole(inner, true));
    }

    @Test
    void compile_lessThanABindGives_needsTheManager() throws Exception {
        assertThat(compile(grant(data + "/*", "read")).restrictionsBeyondIsolation())
                .hasSize(1);
        assertThat(compile(grant(data, "read")).restrictionsBeyondIsolation()).hasSize(1);
        assertThat(compile(grant(data + "/-", "write")).restrictionsBeyondIsolation())
                .hasSize(1);
        assertThat(compile(grant(data + "/-", "read,write")).restrictionsBeyondIsolation())
                .hasSize(1);
        assertThat(compile(grant(file, "write")).restrictionsBeyondIsolation()).hasSize(1);
        assertThat(compile(grant(file, "read,write")).restrictionsBeyondIsolation())
                .isEmpty();
        assertThat(compile(grant(file, "read,readlink")).paths()).containsExactly(GrantedPath.whole(file, false));
    }

    @Test
    void compile_singleFile_isNeitherDeletedNorWalkedInto() {
        assertRefused(grant(file, "read,delete"), "cannot delete an individually granted file");
        assertRefused(grant(file + "/-", "read"), "is a file");
        assertRefused(grant(file + "/*", "read"), "is a file");
    }

    @Test
    void compile_whatIsNeitherFileNorDirectory_isRefused() throws Exception {
        Path pipe = root.resolve("pipe");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();
        assertRefused(grant(pipe, "read"), "neither a file nor a directory");
    }

    @Test
    void compile_symbolicLinks_areJudgedByWhereTheyLead() throws Exception {
        Path link = Files.createSymbolicLink(root.resolve("link"), data);
        assertThat(compile(grant(link + "/-", "read")).paths()).containsExactly(GrantedPath.whole(link, false));
        Path toTmp = Files.createSymbolicLink(root.resolve("to-tmp"), Path.of("/tmp"));
        assertRefused(grant(toTmp + "/-", "read"), "'/tmp' is refused");
        Path toNowhere = Files.createSymbolicLink(root.resolve("to-nowhere"), root.resolve("nowhere"));
        assertRefused(grant(toNowhere, "read"), "does not exist");
        Path loop = root.resolve("loop");
        Files.createSymbolicLink(loop, loop);
        assertRefused(grant(loop + "/-", "read"), "cannot be accessed");
    }

    @Test
    void compile_writingWhatTheWorkerRunsOn_isRefused() {
        Path classes = Path.of("target/classes").toAbsolutePath();
        assertRefused(grant(classes + "/-", "read,write,delete"), "the worker's own code or policy");
        assertRefused(grant(classes.getParent() + "/-", "write"), "the worker's own code or policy");
        assertRefused(grant(classes.resolve("org") + "/-", "write"), "the worker's own code or policy");
    }

    @Test
    void compile_writingThePolicyItself_isRefused() throws Exception {
        Path policy = Files.writeString(
                data.resolve("own.policy"), "grant {" + grant(data + "/-", "read,write,delete") + "};");
        assertThatThrownBy(() -> SandboxProfile.read(policy)).hasMessageContaining("the worker's own code or policy");
    }

    @Test
    void compile_morePathsThanACommandLineHolds_isRefused() throws Exception {
        StringBuilder many = new StringBuilder();
        for (int i = 0; i < 257; i++) {
            many.append(grant(Files.createDirectory(root.resolve("d" + i)) + "/-", "read"));
        }
        assertRefused(many.toString(), "more than 256 paths");
    }

    private SandboxProfile readGranting(Path folder) throws Exception {
        return SandboxProfile.read(
                Files.writeString(root.resolve("own.policy"), "grant {" + grant(folder + "/-", "read") + "};"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"gridspace.home", "gridspace.keys"})
    @RestoreSystemProperties
    void read_grantOfAMovedFolderOfGridspace_isRefused(String property) throws Exception {
        System.setProperty(property, inner.toString());
        Path link = Files.createSymbolicLink(root.resolve("link"), data);
        for (Path folder : new Path[] {data, inner, link, Files.createDirectory(inner.resolve("results"))}) {
            assertThatThrownBy(() -> readGranting(folder)).hasMessageContaining("overlaps with " + inner);
        }
        assertThat(readGranting(Files.createDirectory(data.resolve("other"))).paths())
                .hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"link", "link/not/yet"})
    @RestoreSystemProperties
    void read_grantOfWhereGridspacesFolderLeads_isRefused(String name) throws Exception {
        Files.createSymbolicLink(root.resolve("link"), inner);
        System.setProperty("gridspace.home", root.resolve(name).toString());
        assertThatThrownBy(() -> readGranting(data)).hasMessageContaining("overlaps with " + root.resolve(name));
    }

    @Test
    void read_throughALink_refusesWritingThePolicyItself() throws Exception {
        Path policy = Files.writeString(data.resolve("own.policy"), "grant {" + grant(data + "/-", "write") + "};");
        Path link = Files.createSymbolicLink(root.resolve("link"), policy);
        assertThatThrownBy(() -> SandboxProfile.read(link)).hasMessageContaining("the worker's own code or policy");
    }

    @Test
    @RestoreSystemProperties
    void compile_generatedPolicy_mayGrantAFolderAboveGridspaces() throws Exception {
        System.setProperty("gridspace.home", inner.toString());
        assertThat(compile(grant(data + "/-", "read")).paths()).hasSize(1);
    }

    @Test
    @RestoreSystemProperties
    void read_whenTheHomeDirectoryIsALink_refusesItsHiddenFiles() throws Exception {
        System.setProperty(
                "user.home",
                Files.createSymbolicLink(root.resolve("home"), data).toString());
        Path hidden = Files.createDirectory(data.resolve(".ssh"));
        assertThatThrownBy(() -> readGranting(hidden)).hasMessageContaining("hidden files in a home directory");
        assertThat(readGranting(inner).paths()).hasSize(1);
    }
}
