package org.gridspace.worker.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SandboxDirectoryTest {
    @TempDir
    Path temporary;

    private final FileSystemProbe real = new FileSystemProbe();
    private final FileSystemProbe network = new FileSystemProbe() {
        @Override
        boolean isLocal(Path folder) {
            return false;
        }
    };

    /**
     * The sweeping process determines the owner's start time itself, so the name must not depend on when that is done.
     */
    @Test
    void sweep_processThatLives_leavesItsFolder() throws Exception {
        Process other = new ProcessBuilder("sleep", "60").start();
        try {
            Path folder = folder(other.pid(), ticks(other.pid()));
            SandboxDirectory.removeAbandoned(temporary, real);
            assertThat(folder).exists();
        } finally {
            other.destroyForcibly().waitFor();
        }
    }

    @Test
    void sweep_processThatIsGone_removesItsFolder() throws Exception {
        Process other = new ProcessBuilder("sleep", "60").start();
        Path folder = folder(other.pid(), ticks(other.pid()));
        Files.writeString(Files.createDirectory(folder.resolve("inputs")).resolve("left"), "over");
        other.destroyForcibly().waitFor();
        SandboxDirectory.removeAbandoned(temporary, real);
        assertThat(folder).doesNotExist();
    }

    /** Simulates a worker whose cleanup process was killed together with it. */
    @Test
    void sweep_processThatIsGone_endsItsChildren() throws Exception {
        Process gone = new ProcessBuilder("sleep", "60").start();
        Path folder = folder(gone.pid(), ticks(gone.pid()));
        gone.destroyForcibly().waitFor();
        String mark = "-Dgridspace.sandbox=" + folder.getFileName() + ":7:";
        Process left = new ProcessBuilder("/bin/sh", "-c", "sleep 60; :", "sh", mark).start();
        try {
            SandboxDirectory.removeAbandoned(temporary, real);
            assertThat(left.waitFor(5, TimeUnit.SECONDS)).isTrue();
        } finally {
            left.destroyForcibly();
        }
    }

    @Test
    void sweep_anotherProcessOfThatNumber_removesTheFolder() throws Exception {
        long self = ProcessHandle.current().pid();
        Path folder = folder(self, "1");
        SandboxDirectory.removeAbandoned(temporary, real);
        assertThat(folder).doesNotExist();
    }

    @Test
    void choose_inAFolderThatOtherUsersCannotEnter_isAPublicOneIfChildrenAreOthers() throws Exception {
        Path inner = Files.createDirectory(temporary.resolve("inner"));
        Files.setPosixFilePermissions(inner, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.setPosixFilePermissions(temporary, PosixFilePermissions.fromString("rwx------"));
        assertThat(SandboxLocation.choose(inner, temporary.resolve("cache"), true, List.of(), real))
                .isEqualTo(Path.of("/tmp"));
        assertThat(SandboxLocation.choose(inner, temporary.resolve("cache"), false, List.of(), real))
                .isEqualTo(inner);
        Files.setPosixFilePermissions(temporary, PosixFilePermissions.fromString("rwxr-x--x"));
        assertThat(SandboxLocation.choose(inner, temporary.resolve("cache"), true, List.of(), real))
                .isEqualTo(inner);
    }

    @Test
    void choose_defaultTemporaryDirectory_isTheCacheIfThatCanBeCreated() throws Exception {
        Path cache = temporary.resolve("home/.cache/gridspace");
        assertThat(SandboxLocation.choose(Path.of("/tmp"), cache, false, List.of(), real))
                .isEqualTo(cache)
                .isDirectory();
        Path blocked = Files.createFile(temporary.resolve("file")).resolve("gridspace");
        assertThat(SandboxLocation.choose(Path.of("/tmp"), blocked, false, List.of(), real))
                .isEqualTo(Path.of("/tmp"));
    }

    @Test
    void restore_afterSomeOrAllFilesWereDeleted_createsThemAgainAndKeepsTheClaim() throws Exception {
        try (SandboxDirectory folder = SandboxDirectory.planned(List.of())) {
            folder.create();
            Path hosts = Files.writeString(folder.path().resolve("hosts"), "names");
            folder.rememberFiles(Files.createFile(temporary.resolve("child.jar")), () -> {});
            Files.delete(hosts);
            folder.restore();
            assertThat(hosts).hasContent("names");

            for (Path each : List.of(hosts, folder.inputs(), folder.path().resolve("lock"), folder.path())) {
                Files.delete(each);
            }
            folder.restore();
            SandboxDirectory.removeAbandoned(folder.path().getParent(), real);
            assertThat(hosts).hasContent("names");
            assertThat(folder.inputs()).isDirectory();
        }
    }

    @Test
    void create_isNamedAfterThisProcess() throws Exception {
        try (SandboxDirectory folder = SandboxDirectory.planned(List.of())) {
            folder.create();
            long self = ProcessHandle.current().pid();
            assertThat(folder.path().getFileName().toString())
                    .startsWith("gridspace-sandbox-" + self + "-" + ticks(self) + "-");
        }
    }

    /** Simulates a worker in another container that shares the directory, so its process ID is not visible here. */
    @Test
    void sweep_claimedByAProcessThatCannotBeSeen_leavesTheFolder() throws Exception {
        try (SandboxDirectory folder = SandboxDirectory.planned(List.of())) {
            folder.create();
            Path elsewhere = Files.move(folder.path(), temporary.resolve("gridspace-sandbox-4194999-1-123"));
            SandboxDirectory.removeAbandoned(temporary, real);
            assertThat(elsewhere).exists();
            Files.move(elsewhere, folder.path());
        }
    }

    @Test
    void sweep_claimGivenUp_removesTheFolder() throws Exception {
        Path folder = folder(
                ProcessHandle.current().pid(), ticks(ProcessHandle.current().pid()));
        Files.writeString(folder.resolve("lock"), "");
        SandboxDirectory.removeAbandoned(temporary, real);
        assertThat(folder).doesNotExist();
    }

    @Test
    void sweep_folderOfTheUserWithSuchAName_leavesIt() throws Exception {
        Path notes = Files.writeString(folder(4_194_999, "1").resolve("notes"), "mine");
        SandboxDirectory.removeAbandoned(temporary, real);
        assertThat(notes).hasContent("mine");
    }

    @Test
    void claim_foldersOfTheUserWithSuchNames_leavesThem() throws Exception {
        for (String name : List.of("backup", "1000", "3f2a91c0-0000-4000-8000-000000000001")) {
            Path inputs = Files.createDirectories(temporary.resolve("gridspace-cache-" + name + "/inputs"));
            Path notes = Files.writeString(inputs.resolve("notes"), "mine");
            PersistentInputs.claim(temporary, real).close();
            assertThat(notes).hasContent("mine");
        }
    }

    /** The lock of a worker on another machine may be invisible here. */
    @Test
    void sweep_onANetworkFileSystem_leavesTheFolder() throws Exception {
        Path folder = folder(4_194_999, "1");
        Files.writeString(folder.resolve("lock"), "");
        SandboxDirectory.removeAbandoned(temporary, network);
        assertThat(folder).exists();
    }

    @Test
    void choose_cacheOnANetworkFileSystem_isTheTemporaryDirectory() {
        assertThat(SandboxLocation.choose(Path.of("/tmp"), temporary, false, List.of(), network))
                .isEqualTo(Path.of("/tmp"));
    }

    @Test
    void choose_directoriesWithoutLocks_areSkipped() {
        Path cache = temporary.resolve("cache");
        Path standard = Path.of("/tmp");
        assertThat(SandboxLocation.choose(standard, cache, false, List.of(), withoutLocks(cache)))
                .isEqualTo(standard);
        assertThat(SandboxLocation.choose(temporary, cache, false, List.of(), withoutLocks(temporary)))
                .isEqualTo(cache);
        assertThat(SandboxLocation.choose(standard, cache, false, List.of(), withoutLocks(cache, standard)))
                .isEqualTo(Path.of("/var/tmp"));
    }

    @Test
    void probe_ofAnOrdinaryDirectory_acceptsItAndLeavesNoFile() {
        assertThat(real.refusesLocks(temporary)).isFalse();
        assertThat(real.isLocal(temporary)).isTrue();
        assertThat(real.isLocal(Path.of("/proc"))).isFalse();
        assertThat(temporary).isEmptyDirectory();
    }

    private static FileSystemProbe withoutLocks(Path... folders) {
        return new FileSystemProbe() {
            @Override
            boolean refusesLocks(Path folder) {
                return List.of(folders).contains(folder);
            }
        };
    }

    private Path folder(long pid, String start) throws IOException {
        return Files.createDirectory(temporary.resolve("gridspace-sandbox-" + pid + "-" + start + "-123"));
    }

    /**
     * Returns a process's start time in clock ticks: field 22 of {@code stat}. Field 2 is the command in parentheses.
     */
    private static String ticks(long pid) throws IOException {
        String stat = Files.readString(Path.of("/proc/" + pid + "/stat"));
        return stat.replaceFirst("^.*\\) ", "").split(" ")[19];
    }
}
