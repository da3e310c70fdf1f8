package org.gridspace.cli.system.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.gridspace.cli.system.Launched;
import org.gridspace.testkit.SourceCheckout;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands that clean up among a user's own files and links, which have names that Gridspace uses too. */
class UserFilesIT {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    /** Defines names of the forms that Gridspace generates, when followed by one more digit. */
    private static final String NAMES = """
            H=0123456789abcdef0123456789abcde U=3f2a91c0-0000-4000-8000-00000000000 R=run-0000000000001-0000000
            put() { for f; do mkdir -p "${f%/*}"; echo "content of $f" > "$f"; chmod 640 "$f"; done; }
            """;

    private static final String OF_THE_USER = """
            umask 022
            put mine/thesis/data mine/1/task.jar mine/${R}1/results mine/${H}1/gridspace-a.jar mine/${H}2/classes \\
              mine/lock mine/0 work/input work/results/a work/out/notes work/out/a.txt.part \\
              disk/results/run1/table.csv disk/results/${H}1/table.csv disk/results/${H}1.lock disk/results/${H}2/${U}1 \\
              disk/failures/case7/notes disk/failures/2024/1/description disk/failures/2024/2/task.jar disk/failures/2024/2/notes \\
              disk/result-cache/notes/a disk/result-cache/old/accept disk/result-cache/old/${R}2/results/table.csv \\
              disk/runs/notes.log disk/runs/${U}1.log disk/peers/20240101 \\
              tmp/files1/a tmp/gridspace-cache-backup/a tmp/gridspace-cache-${U}1/inputs/a tmp/gridspace-sandbox-4194999-1-1/a \\
              tmp/gridspace-files-1/0 tmp/gridspace-files-old/0 tmp/gridspace-files-old/lock \\
              tmp/gridspace-pieces-1/lock tmp/gridspace-pieces-1/a tmp/gridspace-pieces-old/lock
            mkdir -p cache/gridspace linked/gridspace
            (cd cache/gridspace; put compiled/x/a compiled/${H}1/classes/A.class launch/x/a launch/${H}1/a.jar \\
              launch/${H}2/gridspace-notes.txt running/notes running/1-job.lock class-archives/worker-notes places/a)
            truncate -s 17M cache/gridspace/compiled/x/a
            ln -s disk state
            for link in disk/results/${H}3 disk/failures/2025 disk/failures/2024/3 disk/result-cache/linked disk/result-cache/old/${R}3 \\
              cache/gridspace/compiled/${H}3 cache/gridspace/launch/${H}3 tmp/gridspace-files-2 tmp/gridspace-pieces-2 \\
              tmp/gridspace-sandbox-4194999-1-2 tmp/gridspace-cache-${U}2 work/out/link linked/gridspace/compiled \\
              linked/gridspace/launch linked/gridspace/running linked/gridspace/places; do ln -s "$PWD/mine" "$link"; done
            """;

    /** What earlier runs have left. */
    private static final String LEFTOVERS = """
            put disk/results/${H}9/${U}1 disk/results/${H}9.lock disk/failures/3f2a/1/task.jar disk/result-cache/other/${R}9/results \\
              cache/gridspace/compiled/${H}9/classes cache/gridspace/launch/${H}9/gridspace-client.jar cache/gridspace/running/1-${U}9.lock \\
              tmp/gridspace-files-9/0 tmp/gridspace-files-9/lock tmp/gridspace-pieces-9/lock tmp/gridspace-sandbox-4194999-1-9/lock
            ln -s "$PWD/mine" tmp/gridspace-sandbox-4194999-1-9/inputs
            truncate -s 17M cache/gridspace/compiled/${H}9/classes disk/result-cache/other/${R}9/results
            find . -exec touch -h -d '40 days ago' {} +
            """;

    @TempDir
    private Path folder;

    private Launched start(String script) {
        return Launched.shell(
                List.of("env", "--default-signal=INT"),
                """
                set -e
                cd '%s'
                export JAVA_HOME='%s' GRIDSPACE_DIR="$PWD/state" XDG_CACHE_HOME="$PWD/cache" TMPDIR="$PWD/tmp"
                export JAVA_TOOL_OPTIONS="-Djava.io.tmpdir=$TMPDIR -Dgridspace.cache.max-size=10m"
                gs='%s'
                """.formatted(folder, System.getProperty("java.home"), SourceCheckout.file("gridspace"))
                        + NAMES
                        + script);
    }

    /** Returns all that a script has printed. */
    private String run(String script) throws InterruptedException {
        try (Launched shell = start("exec 2>&1\n" + script)) {
            assertThat(shell.awaitExit(PATIENCE)).as("%s", shell.out()).isZero();
            return String.join("\n", shell.out());
        }
    }

    private static Map<Path, String> statesIn(Path tree) throws IOException {
        Map<Path, String> states = new TreeMap<>();
        try (Stream<Path> all = Files.walk(tree)) {
            for (Path each : all.toList()) {
                states.put(each, stateOf(each));
            }
        }
        return states;
    }

    private static String stateOf(Path path) throws IOException {
        if (Files.isSymbolicLink(path)) {
            return "link to " + Files.readSymbolicLink(path);
        } else if (!Files.exists(path)) {
            return "missing";
        }
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path))
                + (Files.isDirectory(path) ? "" : " " + Files.readString(path).hashCode());
    }

    @Test
    void commands_amongTheFilesOfTheUser_deleteOnlyWhatGridspaceHasLeft() throws Exception {
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
        run(OF_THE_USER);
        Map<Path, String> ofTheUser = statesIn(folder);
        Map<Path, String> behindLinks = statesIn(folder.resolve("mine"));
        run("umask 022\n" + LEFTOVERS);
        List<Path> leftovers = statesIn(folder).keySet().stream()
                .filter(each -> !ofTheUser.containsKey(each) && !each.endsWith("result-cache/other"))
                .toList();

        failAndReplay();
        fillAndClearTheCache();
        interruptALaunch();

        for (Map.Entry<Path, String> before : ofTheUser.entrySet()) {
            assertThat(stateOf(before.getKey())).as("%s", before.getKey()).isEqualTo(before.getValue());
        }
        assertThat(statesIn(folder.resolve("mine"))).isEqualTo(behindLinks);
        assertThat(leftovers.stream().filter(each -> Files.exists(each, LinkOption.NOFOLLOW_LINKS)))
                .isEmpty();
    }

    private void failAndReplay() throws Exception {
        try (InputStream source =
                UserFilesIT.class.getResourceAsStream("/org/gridspace/cli/system/failures/Failing.java")) {
            Files.copy(source, folder.resolve("work/Failing.java"));
        }
        // With Grid.connect(), the program could find the grid of another test, and would then start no worker.
        Files.writeString(
                Files.createDirectory(folder.resolve("work/own")).resolve("Failing.java"),
                Files.readString(folder.resolve("work/Failing.java")).replace("Grid.connect()", "Grid.local(1)"));
        String failed = run("cd work; ! \"$gs\" run own/Failing.java");
        assertThat(failed).contains("To reproduce: gridspace replay ").doesNotContain("without a cache");
        String id = failed.replaceFirst("(?s).*gridspace replay (\\S+).*", "$1");
        assertThat(run("cd work; ! \"$gs\" replay " + id)).contains("/ by zero");

        assertThat(run("cd work; ! XDG_CACHE_HOME=$PWD/../linked \"$gs\" run --launch-with sh --slots 1 Failing.java"))
                .contains("/ by zero")
                .containsOnlyOnce("gridspace/compiled is a link")
                .containsOnlyOnce("gridspace/launch is read-only, a link");
    }

    private void fillAndClearTheCache() throws Exception {
        assertThat(run("""
                        cd work
                        "$gs" each --cache --return out/{}.txt 'head -c 2000000 /dev/zero > out/{}.txt' ::: a
                        echo > ../state/result-cache/old/key-history
                        "$gs" cache clear old
                        ! "$gs" cache clear linked
                        """)).contains("1 computed", "no cache named linked");
        assertThat(folder.resolve("work/out/a.txt")).hasSize(2_000_000);
        assertThat(folder.resolve("state/result-cache/old/key-history")).doesNotExist();
    }

    private void interruptALaunch() throws Exception {
        Path started = folder.resolve("work/started");
        try (Launched each = start("""
                cd work
                exec "$gs" each --launch-with sh --transferfile {} "pwd > '%s'; sleep 100; cat {}" ::: input
                """.formatted(started))) {
            await().atMost(PATIENCE).until(() -> started.toFile().length() > 0);
            Path transferred = Path.of(Files.readString(started).strip(), "input");
            assertThat(transferred).exists().isNotEqualTo(folder.resolve("work/input"));

            each.signal("INT");

            assertThat(each.awaitExit(PATIENCE)).isNotZero();
            await().atMost(PATIENCE).until(() -> !Files.exists(transferred));
        }
    }
}
