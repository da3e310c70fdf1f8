package org.gridspace.cli.system.failures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.gridspace.cache.KeptFolders;
import org.gridspace.cli.system.Launched;
import org.gridspace.testkit.SourceCheckout;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the result cache and the replay of failures with real processes. */
class ResumeIT {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Pattern SUMMARY = Pattern.compile("([\\d,]+) results? reused, ([\\d,]+) computed");

    @TempDir
    private Path folder;

    private record Ended(int exitCode, String out, String err) {
        long count(int group) {
            return SUMMARY.matcher(err)
                    .results()
                    .mapToLong(found -> Long.parseLong(found.group(group).replace(",", "")))
                    .sum();
        }
    }

    private Launched start(String... args) {
        return Launched.gridspaceIn(folder, List.of("-Dgridspace.home=" + folder.resolve(".home")), args);
    }

    private static Ended end(Launched started) throws Exception {
        try (started) {
            return new Ended(
                    started.awaitExit(PATIENCE), String.join("\n", started.out()), String.join("\n", started.err()));
        }
    }

    private Ended run(String... args) throws Exception {
        return end(start(args));
    }

    private Path copy(String name) throws IOException {
        try (InputStream source = ResumeIT.class.getResourceAsStream(name)) {
            Files.copy(source, folder.resolve(name));
        }
        return folder.resolve(name);
    }

    @Test
    void program_killedInEachStage_givesTheUndisturbedResult_andKeepsWhatHadArrived() throws Exception {
        copy("Resumed.java");
        Ended undisturbed = run("run", "Resumed.java");
        assertThat(undisturbed.exitCode()).as(undisturbed.err()).isZero();
        var random = new Random(1);
        Path cache = folder.resolve(".home/result-cache");
        for (int stages = 0; stages < 6; stages++) {
            try (Launched doomed = start("run", "--cache", "Resumed.java")) {
                int finished = stages;
                await().atMost(PATIENCE)
                        .pollInterval(Duration.ofMillis(5))
                        .until(() -> doomed.out().size() >= finished);
                long bytes = KeptFolders.usageOf(cache).bytes() + 1 + random.nextInt(1_000);
                await().atMost(PATIENCE)
                        .pollInterval(Duration.ofMillis(5))
                        .until(() -> KeptFolders.usageOf(cache).bytes() > bytes
                                || !doomed.process().isAlive());
                doomed.kill();
            }
        }

        Launched other = start("run", "--cache", "Resumed.java");
        List<Ended> together = List.of(run("run", "--cache", "Resumed.java"), end(other));

        assertThat(together).allSatisfy(resumed -> {
            assertThat(resumed.out()).as(resumed.err()).isEqualTo(undisturbed.out());
            assertThat(resumed.count(1)).isGreaterThanOrEqualTo(1_000);
        });
        Ended last = run("run", "--cache", "Resumed.java");
        assertThat(last.out()).isEqualTo(undisturbed.out());
        assertThat(last.err()).contains("[resumed] 1,201 results reused, 0 computed");
        assertThat(run("cache", "list").out()).contains("resumed");
        assertThat(run("cache", "clear", "resumed").exitCode()).isZero();
        assertThat(cache).isEmptyDirectory();
    }

    private Ended each(String options, String... arguments) throws Exception {
        List<String> words = new ArrayList<>(List.of(("each --cache -k " + options).split(" ")));
        words.add("sh ./convert {} > {.}.out && echo {} made && echo noise >&2");
        words.add(":::");
        words.addAll(List.of(arguments));
        return run(words.toArray(String[]::new));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--return {.}.out",
                "--return {.}.out --launch-with sh --slots 1 --basefile convert --transferfile {}"
            })
    void each_runsOnlyWhatIsMissingFailedOrChanged(String options) throws Exception {
        Files.writeString(folder.resolve("convert"), "grep -v bad \"$1\"");
        Path first = Files.writeString(folder.resolve("a b.in"), "one");
        Files.writeString(folder.resolve("c.in"), "two");
        Files.writeString(folder.resolve("d.in"), "bad");
        assertThat(each(options, "a b.in", "c.in", "d.in").exitCode()).isOne();
        FileTime time = Files.getLastModifiedTime(first);
        Files.setLastModifiedTime(Files.writeString(first, "uno"), time);
        Files.writeString(folder.resolve("e.in"), "new");
        Files.delete(folder.resolve("c.out"));

        Ended again = each(options, "e.in", "a b.in", "c.in", "d.in");

        assertThat(again.out().lines()).containsExactly("e.in made", "a b.in made", "c.in made");
        assertThat(again.err()).contains("1 result reused, 3 computed", "a b.in");
        assertThat(again.err().lines()).filteredOn("noise"::equals).hasSize(2);
        assertThat(again.exitCode()).isOne();
        assertThat(folder.resolve("a b.out")).hasContent("uno");
        assertThat(folder.resolve("c.out")).hasContent("two");
        Files.writeString(folder.resolve("convert"), "tr a-z A-Z < \"$1\"");
        assertThat(each(options, "c.in").err()).contains("0 results reused");
        assertThat(folder.resolve("c.out")).hasContent("TWO");
    }

    @Test
    void each_killed_goesOnWhereItWas_alsoWithUndeclaredOutput() throws Exception {
        String[] words = {
            "each",
            "--cache",
            "-k",
            "-j1",
            "echo {}; [ {} != 3 ] || cat p?pe; echo {} > {}.out",
            ":::",
            "1",
            "2",
            "3",
            "4"
        };
        assertThat(new ProcessBuilder("mkfifo", folder.resolve("pipe").toString())
                        .start()
                        .waitFor())
                .isZero();
        try (Launched doomed = start(words)) {
            doomed.awaitOut("2");
            await().atMost(PATIENCE)
                    .until(() -> doomed.process()
                            .descendants()
                            .anyMatch(each -> each.info().command().orElse("").endsWith("/cat")));
            List<ProcessHandle> commands = doomed.process().descendants().toList();
            doomed.kill();
            commands.forEach(ProcessHandle::destroyForcibly);
        }
        Files.delete(folder.resolve("pipe"));
        Files.writeString(folder.resolve("pipe"), "");
        Files.delete(folder.resolve("1.out"));

        Ended again = run(words);

        assertThat(again.out().lines()).containsExactly("1", "2", "3", "4");
        assertThat(again.err()).contains("1 result reused, 3 computed");
        assertThat(folder.resolve("1.out")).hasContent("1");
    }

    private String debug(String id) throws Exception {
        int port;
        try (var free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        Path transcript = folder.resolve("transcript");
        try (Launched replay = start("replay", id, "--debug", "--debug-port", Integer.toString(port))) {
            replay.awaitOut("Listening");
            Process jdb = new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "jdb")
                                    .toString(),
                            "-attach",
                            "127.0.0.1:" + port)
                    .redirectErrorStream(true)
                    .redirectOutput(transcript.toFile())
                    .start();
            try (var commands = new PrintStream(jdb.getOutputStream(), true, StandardCharsets.UTF_8)) {
                for (List<String> step : List.of(
                        List.of("main[1]", "stop in Failing.describe"),
                        List.of("Deferring", "cont"),
                        List.of("Breakpoint hit", "print number + Failing.limit"),
                        List.of(" = ", "cont"))) {
                    await().atMost(PATIENCE)
                            .untilAsserted(() ->
                                    assertThat(Files.readString(transcript)).contains(step.get(0)));
                    commands.println(step.get(1));
                }
                assertThat(replay.awaitExit(PATIENCE)).isOne();
            } finally {
                jdb.destroyForcibly();
            }
        }
        return Files.readString(transcript);
    }

    @Test
    void failedElement_isReplayedAfterItsProgram_withADebuggerAndWithFixedCode() throws Exception {
        Path source = copy("Failing.java");
        String original = Files.readString(source);
        Ended failed = run("run", "--launch-with", "sh", "--slots", "1", "Failing.java");
        Matcher hint = Pattern.compile(
                        "\\[failing] Element 90 (?:\\(.*\\) )?failed on \\S+\\. To reproduce: gridspace replay (\\S+)")
                .matcher(failed.err());
        assertThat(hint.find()).as(failed.err()).isTrue();
        String id = hint.group(1);

        assertThat(run("replay").out()).contains(id, "Element 90", "/ by zero");
        Ended replayed = run("replay", id);
        assertThat(replayed.err()).contains("ArithmeticException", "Failing.describe", "frames of Gridspace");
        assertThat(replayed.exitCode()).isOne();
        assertThat(debug(id)).contains(" = 180");

        String fixed = original.replace("limit - number", "1 + limit - number");
        String moved = fixed.replace("// START", "org.gridspace.task.GridFunction<Integer, String> other = n -> \"\";")
                .replace("large", "big");
        for (String code : List.of(moved, fixed.replace("word.get()", "word.get().strip()"))) {
            Files.writeString(source, code);
            Ended passed = run("replay", id, "--code", "Failing.java");
            assertThat(passed.out()).as(passed.err()).isEqualTo("300000 quotient 100 word");
            assertThat(passed.exitCode()).isZero();
        }
        Files.writeString(source, moved.replace("word.get()", "word.get().strip()"));
        assertThat(run("replay", id, "--code", "Failing.java").err()).contains("not clear which lambda");
        Files.writeString(
                source,
                fixed.replace("static int limit;", "static int limit, extra;").replace("1 + limit", "extra + limit"));
        assertThat(run("replay", id, "--code", "Failing.java").err()).contains("the static field Failing.extra");
        Files.writeString(folder.resolve("data"), "y".repeat(300_000));
        assertThat(run("replay", id).err()).contains("data has changed");
    }

    @Test
    void values_thatPassAsFiles_areCachedByTheirContent_andSavedForAReplay() throws Exception {
        copy("Local.java");
        assertThat(run("run", "Local.java", "1").out()).isEqualTo("20000015000000");

        Ended again = run("run", "Local.java", "2", "1", "word");

        assertThat(again.out().lines()).containsExactly("20000025000000", "20000015000000");
        assertThat(again.count(1)).as(again.err()).isOne();
        Matcher hint = Pattern.compile("gridspace replay (\\S+)").matcher(again.err());
        assertThat(hint.find()).as(again.err()).isTrue();
        assertThat(run("replay", hint.group(1)).err()).contains("NumberFormatException", "200000word5000000");
    }

    @Test
    void each_noticesFoldersInTheCommand_butNotThatOfItsOutput() throws Exception {
        Path data =
                Files.writeString(Files.createDirectory(folder.resolve("in")).resolve("data"), "old");
        Files.createDirectory(folder.resolve("out"));
        String[] words = {
            "each",
            "--cache",
            "--return",
            "out/{}",
            "cp in/d* out && (cd in; cat {}) && ls . > /dev/null",
            ":::",
            "data"
        };
        run(words);
        assertThat(run(words).err()).contains("1 result reused");
        Files.writeString(data, "new");

        assertThat(run(words).out()).isEqualTo("new");
    }

    @Test
    void cacheOnAFullDisk_givesAWarningAndMisses() throws Exception {
        assumeTrue(new ProcessBuilder("unshare", "-rm", "true").start().waitFor() == 0, "namespaces are not available");
        String each = "\"$0\" each --cache -k 'seq {}' ::: 10 100000 20 200000 | wc -l";
        var shell = new ProcessBuilder(
                        "unshare",
                        "-rm",
                        "sh",
                        "-c",
                        "mount -t tmpfs -o size=256k,mode=700 none small && " + each + " && " + each,
                        SourceCheckout.file("gridspace").toString())
                .directory(folder.toFile())
                .redirectOutput(folder.resolve("out").toFile())
                .redirectError(folder.resolve("err").toFile());
        shell.environment()
                .put(
                        "GRIDSPACE_CACHE_DIR",
                        Files.createDirectory(folder.resolve("small")).toString());

        assertThat(shell.start().waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS))
                .isTrue();

        assertThat(Files.readAllLines(folder.resolve("out"))).containsExactly("300030", "300030");
        assertThat(folder.resolve("err")).content().contains("Continuing without storing results");
    }
}
