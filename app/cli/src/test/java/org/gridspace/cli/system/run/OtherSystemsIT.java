package org.gridspace.cli.system.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.gridspace.cli.system.Launched;
import org.gridspace.cli.system.Machines;
import org.gridspace.cli.system.NearProgram;
import org.gridspace.disk.Os;
import org.gridspace.testkit.SourceCheckout;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the launcher on systems that lack features of Linux, and when it runs as process 1. */
class OtherSystemsIT {
    private static final Path LAUNCHER = SourceCheckout.file("gridspace");

    @TempDir
    private Path folder;

    /** Sets up the layout of a release archive, in which the launcher does not run a build. */
    @BeforeEach
    void unpack() throws IOException {
        assumeTrue("root".equals(System.getProperty("user.name")), "only root can make such systems");
        Os.setMode(folder, "rwxr-xr-x"); // root's sandbox processes run as other users
        Files.copy(
                LAUNCHER,
                Files.createDirectory(folder.resolve("bin")).resolve("gridspace"),
                StandardCopyOption.COPY_ATTRIBUTES);
        for (String part : List.of("lib", "policy", "runtime-image")) {
            Files.createSymbolicLink(folder.resolve(part), Launched.DIST.resolve(part));
        }
    }

    /** The {@code java} launcher needs {@code /proc} to find its libraries, unless {@code LD_LIBRARY_PATH} is set. */
    private Launched bare(String script) {
        return Launched.shell(
                List.of("unshare", "--mount", "--net"), """
                set -e
                ip link set lo up
                cd %s
                export JAVA_HOME=%s GRIDSPACE_DIR="$PWD/own" XDG_CACHE_HOME="$PWD/cache"
                export LD_LIBRARY_PATH="$JAVA_HOME/lib"
                mkdir -p tools
                for tool in $(busybox --list); do [ -e "tools/$tool" ] || ln -s busybox "tools/$tool"; done
                cp -f "$(command -v busybox)" tools/busybox
                rm -f tools/setpriv tools/setsid
                mount -t tmpfs none /proc
                for place in /usr/sbin /usr/local/bin /usr/bin; do mount --bind tools $place; done
                %s
                """.formatted(folder, System.getProperty("java.home"), script));
    }

    @Test
    void ownTasks_withoutProcAndGnuTools_runAndStrangersAreRefusedWithTheReason() throws Exception {
        String program = NearProgram.class.getName();
        Files.writeString(Files.createDirectory(folder.resolve("work")).resolve("note"), "read by a task");
        try (Launched bare =
                bare("""
                "$JAVA_HOME/bin/jar" -c -f near.jar -e %s -C %s %s.class
                (cd work && sh ../bin/gridspace run ../near.jar local)
                exec sh bin/gridspace node --sandbox process
                """.formatted(program, Launched.DIST.resolveSibling("test-classes"), program.replace('.', '/')))) {
            await().atMost(Launched.LONGEST)
                    .until(() -> bare.out().size() == 2 || !bare.process().isAlive());

            assertThat(bare.out()).as("%s", bare.err()).hasSize(2).startsWith("read by a task");
            await().atMost(Launched.LONGEST)
                    .untilAsserted(
                            () -> assertThat(String.join("\n", bare.err()))
                                    .contains(
                                            "tasks of other users are refused (isolating and limiting them requires Linux, but this is Linux without /proc)"));
        }
    }

    @Test
    void sandbox_withTheKernelsSettingsReadOnlyAsInAContainer_isFull() throws Exception {
        try (Launched explain = Launched.shell(
                List.of("unshare", "--mount"),
                "mount --bind -o ro /proc/sys /proc/sys && JAVA_HOME=%s exec %s/bin/gridspace policy explain"
                        .formatted(System.getProperty("java.home"), folder))) {
            assertThat(explain.awaitExit(Launched.LONGEST))
                    .as("%s", explain.err())
                    .isZero();
            assertThat(String.join("\n", explain.out())).containsIgnoringCase("level full");
        }
    }

    @Test
    void launcher_asProcessOne_waitsForOrphansAndEndsWithZero() throws Exception {
        try (Launched outer = Launched.shell(
                List.of("unshare", "--net", "--pid", "--fork", "--mount-proc"),
                "ip link set lo up; JAVA_HOME=%s exec %s/bin/gridspace tracker"
                        .formatted(System.getProperty("java.home"), folder))) {
            outer.awaitReady();
            ProcessHandle one = outer.process().children().findFirst().orElseThrow();
            Machines.on(
                    List.of("nsenter", "--pid", "--target", Long.toString(one.pid())),
                    "for i in 1 2 3; do (sleep 0.1 &); done");

            await().atMost(Launched.LONGEST).until(() -> one.children().count() == 1);
            one.destroy();
            assertThat(outer.awaitExit(Launched.LONGEST)).isZero();
        }
    }
}
