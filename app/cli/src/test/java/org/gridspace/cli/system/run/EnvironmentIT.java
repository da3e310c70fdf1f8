package org.gridspace.cli.system.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gridspace.testkit.SourceCheckout;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that the program of {@code run} and the commands of {@code each} get what the caller has exported. */
class EnvironmentIT {
    @TempDir
    private Path folder;

    /** Returns a variable for each name that the launcher assigns, and some that shells treat specially. */
    static Map<String, String> variables() throws IOException {
        Map<String, String> all = new TreeMap<>();
        Pattern.compile("\\$\\{?([a-z]\\w*)|\\b([a-z]\\w*)=")
                .matcher(Files.readString(SourceCheckout.file("gridspace")))
                .results()
                .map(found -> found.group(found.group(1) == null ? 2 : 1))
                .forEach(name -> all.put(name, "the caller's " + name));
        all.putAll(Map.of(
                "a.b",
                "it's \"$x\" ${y} \\_ #\n\nend\n",
                "a-b",
                "",
                "1st",
                "a=b",
                "-u",
                "a.b",
                "MALLOC_ARENA_MAX",
                "7"));
        all.putAll(Map.of(
                "empty", "", "lines", "a\nb=c\n", "JAVA_HOME", "/no/java/here", "CDPATH", "/usr", "TZ", "Asia/Tokyo"));
        for (int i = 0; all.size() < 50; i++) {
            all.put("VALUE_" + i, "'".repeat(i));
        }
        return all;
    }

    static Map<String, String> parse(String variables) {
        return Stream.of(variables.split("\0"))
                .map(each -> each.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
    }

    private String run(String script) throws Exception {
        var builder = new ProcessBuilder(
                        "bash", "-c", script, SourceCheckout.file("gridspace").toString())
                .directory(folder.toFile())
                .redirectOutput(folder.resolve("out").toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().putAll(variables());
        builder.environment().put("GRIDSPACE_DIR", folder.resolve("own").toString());
        builder.environment()
                .merge("PATH", System.getProperty("java.home") + "/bin", (path, first) -> first + ":" + path);
        Process shell = builder.start();
        try {
            assertThat(shell.waitFor(1, TimeUnit.MINUTES)).isTrue();
        } finally {
            shell.descendants().forEach(ProcessHandle::destroyForcibly);
        }
        return Files.readString(folder.resolve("out"));
    }

    @Test
    void each_withFiftyVariablesAndAFunction_givesThemToItsCommands() throws Exception {
        Map<String, String> received =
                parse(run("build() { env -0; printf 'got=%s' \"$1\"; }; export -f build; \"$0\" each build ::: a"));

        assertThat(received).containsAllEntriesOf(variables()).containsEntry("got", "a");
    }

    @Test
    @SuppressWarnings("checkstyle:RegexpSinglelineJava") // the program prints
    void run_withFiftyVariablesAndAFunction_givesThemToItsProgram() throws Exception {
        Files.writeString(folder.resolve("Show.java"), """
                public class Show {
                    public static void main(String[] args) {
                        System.getenv().forEach((name, value) -> System.out.print(name + "=" + value + "\\0"));
                    }
                }
                """);

        Map<String, String> received = parse(run("build() { :; }; export -f build; \"$0\" run Show.java"));

        assertThat(received).containsAllEntriesOf(variables()).containsKey("BASH_FUNC_build%%");
        assertThat(received.keySet()).noneMatch(name -> name.startsWith("GRIDSPACE_CARRIED"));
    }

    /** Debian 12 has a version without {@code -S}, with which the launcher must start but cannot pass on functions. */
    @Test
    void each_withTheEnvOfUutilsAndAFunction_starts() throws Exception {
        Path env = Path.of("/usr/lib/cargo/bin/coreutils/env");
        assumeTrue(Files.isExecutable(env), "needs the package rust-coreutils");
        Files.createSymbolicLink(folder.resolve("env"), env);

        assertThat(run("""
        greet() { echo hello; }; export -f greet; PATH=$PWD:$PATH
        env --help | grep -q split-string || { echo hello; "$0" each : ::: a; echo $?; exit; }
        "$0" each greet ::: a; echo $?
        """)).isEqualTo("hello\n0\n");
    }

    /** Imitates the versions of uutils that have {@code -S}, up to 0.9. */
    @Test
    void each_withAnEnvThatSplitsOnlyAnAttachedString_passesOnFunctions() throws Exception {
        assertThat(run("""
        printf '#!/bin/bash\\n[ "$1" != -S ] || { shift; set -- -- "$@"; }\\nexec %s "$@"\\n' "$(command -v env)" > env
        chmod +x env; greet() { echo "hello $1"; }; export -f greet
        PATH=$PWD:$PATH "$0" each greet ::: you
        """)).isEqualTo("hello you\n");
    }

    @Test
    void each_asTheCommandOfSsh_readsNoBashrc() throws Exception {
        Files.writeString(folder.resolve(".bashrc"), "export WHO=bashrc\n");

        assertThat(run("""
        WHO=caller HOME=$PWD SSH_CLIENT='127.0.0.1 1 22' exec env SHLVL=0 "$0" each printenv ::: WHO
        """)).isEqualTo("caller\n");
    }

    @Test
    void each_inTwoSlurmAllocationsOfOneMachine_countsTheSlotsOfEach() throws Exception {
        Files.writeString(folder.resolve("allocate"), "SLURM_JOB_ID=$$ CUDA_VISIBLE_DEVICES=2,3 exec sh\n");

        assertThat(run("""
        mkdir on; ln -s /bin/true squeue
        PATH=$PWD:$PATH "$0" each --launch-with "env HOME=$PWD sh $PWD/allocate" --java "$(command -v java)" --workers 2 --slots 1 \\
          "cd $PWD/on;"' touch {}; until [ -e a -a -e b ]; do sleep 0.05; done; cut -d, -f{%} <<< $CUDA_VISIBLE_DEVICES' ::: a b
        """)).isEqualTo("2\n2\n");
    }

    @Test
    void each_withAProcessSubstitution_leavesItsReaderAlone() throws Exception {
        assertThat(run("""
                { ("$0" each seq ::: 1000 > >(sort -n | wc -l)); } | cat
                """)).isEqualToIgnoringWhitespace("1000");
    }

    /** The commands' processes hold the write end of a pipe, so its reader ends only when all of them have. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "\"$0\" each --timeout 2 ::: '. ./job'",
                "\"$0\" each -j2 --halt now,fail=1 ::: '. ./job' 'until [ -e started ]; do sleep 0.05; done; false'",
                "set -m; \"$0\" each ::: '. ./job' & until [ -e started ]; do sleep 0.05; done; kill -INT -$!",
                "\"$0\" each ::: '. ./job' & until [ -e started ]; do sleep 0.05; done; kill $!"
            })
    void each_endingACommand_endsItsDetachedProcesses(String ending) throws Exception {
        Files.writeString(folder.resolve("job"), """
                exec > pipe
                (sleep 100 &)
                (env -i setsid /bin/sh -c 'trap "" TERM; echo detached; touch started; while [ -e pipe ]; do sleep 1; done' &)
                sleep 100
                """);

        assertThat(run("mkfifo pipe; cat pipe & reader=$!; " + ending + "; wait $reader"))
                .isEqualTo("detached\n");
    }

    @Test
    void each_withACacheAndAChangedFunctionOrItsInput_runsAgain() throws Exception {
        assertThat(run("""
        outer() { inner; echo >> runs.$1; }; inner() { cat rate; }; export -f outer inner
        once() { "$0" each --cache outer ::: a; }
        echo 1 > rate; once; once; echo 2 > rate; once; inner() { echo 3; }; once; wc -l < runs.a
        """)).isEqualToIgnoringWhitespace("1 1 2 3 3");
    }

    @Test
    void each_withACacheAndAnInputOfAFunctionAmongTheOutputs_runsAgain() throws Exception {
        assertThat(run("""
        mkdir made; copy() { cat made/rate > made/$1; }; export -f copy
        for rate in 1 2; do echo $rate > made/rate; "$0" each --cache --return made copy ::: a; cat made/a; done
        """)).isEqualToIgnoringWhitespace("1 2");
    }

    @Test
    void each_onAWorker_sendsOnlyTheFunctionsThatEnvNames() throws Exception {
        assertThat(run("""
        sum() { echo "own $1"; }; other() { :; }; export -f sum other
        "$0" each --launch-with 'env -i PATH=/usr/bin:/bin HOME='"$PWD sh" --java "$(command -v java)" --env sum 'sum {}; other' ::: a 2>&1
        """)).contains("own a", "--env other", "other: command not found");
    }

    @Test
    void each_withManyCommands_runsThemAll() throws Exception {
        assertThat(run("seq 1000 | \"$0\" each -j20 echo | wc -l")).isEqualToIgnoringWhitespace("1000");
    }

    @Test
    void each_afterACommandHasFinished_leavesItsServerRunning() throws Exception {
        assertThat(run("mkfifo in answer; \"$0\" each ::: '(cat in > answer) &'; cat answer & echo alive > in; wait"))
                .isEqualTo("alive\n");
    }
}
