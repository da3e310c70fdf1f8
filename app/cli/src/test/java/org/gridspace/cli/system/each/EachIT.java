package org.gridspace.cli.system.each;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.gridspace.cli.system.HandmadeGrid;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.server.host.SpaceHost;
import org.gridspace.server.host.SpaceHostConfig;
import org.gridspace.testkit.SourceCheckout;
import org.gridspace.tracker.TrackerConfig;
import org.gridspace.tracker.TrackerServer;
import org.gridspace.worker.WorkerConfig;
import org.gridspace.worker.WorkerNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares {@code gridspace each} with GNU parallel. In the scripts, {@code each} stands for either. */
class EachIT {
    private static final String GRIDSPACE = "'" + SourceCheckout.file("gridspace") + "' each";

    @TempDir
    private Path folder;

    private record Effects(String output, int exitCode, Map<String, String> files) {}

    static Stream<String> scripts() {
        return """
                each -k echo ::: a b c
                each --lb 'echo a{} >/dev/stdout; sleep .3; echo second{} >/dev/stdout' ::: 1
                each --header : printf '[%s]' {f} ::: f 'a '
                each -k echo {} {.} {/} {//} {/.} {#} ::: a/b.c d.e.f /g .h i/ ''
                each -k echo {2}-{1.} {-1/} {3} ::: a.x b.y ::: c/d e
                each -k echo pre{}post ::: a 'b c' ::: d
                each -k printf '[%s]' ::: 'a  b' "it's" '"q"' '$(touch x)' '`touch y`' -n '*' '~' 'a;b' '\\' 日本語 '{}'
                printf 'a\\nb\\0-c\\0' | each -0 -k printf '[%s]'
                each -0 -k printf '[%s]' ::: $'a\\nb'
                printf 'a b\\n\\nlast' | each -k echo x{}x
                printf 'caf\\351\\n' | each 'printf %s {} | od -An -tx1'
                printf '1\\n2\\n' > l; each -k echo :::: l l
                printf '1\\n2\\n' > l; each -k -a l echo ::: a b
                printf '1\\n2\\n' | each -k echo ::: a b :::: -
                each -k ::: 'echo a' 'exit 3' 'echo b | tr b c'
                each -k {} x ::: echo 'printf %s'
                each -k 'A={} printenv A' ::: 'a b'
                each -k echo ::: a b :::; each echo ::: ; each echo < /dev/null
                each -kq printf '%s|' 'a b' '$HOME' {} ::: 'c d' ::: e
                each -k --dry-run -q echo 'a b{}' ::: "c 'd'"
                each -k --dryrun mv {} {.}.b ::: 'a b.a' "'" a=b é
                each -k --tag 'echo 1; printf 2; :' ::: a 'b c' ::: d
                each -k --tag --dry-run echo ::: a
                each -k -j3 'sleep {}; echo {}' ::: 0.3 0.1 0
                each -j3 'sleep {}; echo {}' ::: 1.6 0.8 0
                each -j1 'echo {} >> log' ::: $(seq 30)
                each --jobs=+1 -k echo ::: a; each -j 200% -k echo ::: a b
                each -j12 'touch {}; until [ $(ls | wc -l) = 12 ]; do sleep 0.05; done' ::: $(seq 12)
                each exit ::: 0 1 2 0
                seq 150 | each false
                each no-such-program ::: a
                each 'echo {} >&2; echo $PARALLEL_SEQ; cat' ::: a 2>&1 | sort
                each --retries 3 'echo x >> {}; echo try; [ $(wc -l < {}) = 2 ]' ::: f
                each --retries 2 'echo x >> {}; false' ::: f
                each -k --timeout 1 'echo {}; sleep {}; touch {}' ::: 0 30
                each -j1 --halt now,fail=1 'touch {}; exit {}' ::: 0 4 5
                each -j2 --halt now,fail=1 'sleep {1}; touch {1}; exit 7' ::: 0.2 20
                each -j2 --halt soon,fail=1 'touch {1}; until [ -e 1 ]; do sleep 0.05; done; sleep {1}; touch {1}.end; exit 7' ::: 0 1 2
                each -j1 --halt soon,fail=2 'echo {}; exit {}' ::: 3 0 4 5
                each -j1 --halt now,success=1 'echo {}; exit {}' ::: 3 0 5
                each -j1 --halt now,fail=50% exit ::: 3 7 5 0
                each -j1 --joblog log 'echo {}; exit {}' ::: 0 3; cut -f1,2,6- log; rm log
                seq 20000 > n; each -k --pipepart -a n --block 10k wc -l
                seq 20000 > n; printf end >> n; each -k --pipepart -a n --block 16K 'echo {#}; tail -1'
                seq 200000 > n; each -k --pipepart -a n --block 500k head -1
                echo text > 'a b.txt'; each --transferfile {} --return {.}.gz 'gzip -n < {} > {.}.gz' ::: *.txt
                each -k echo -- -k {} ::: --tag @file
                each 'head -c 3000000 /dev/zero; :' ::: a b | cksum
                LC_ALL=C each 'echo $LC_ALL; printf {} | wc -m' ::: é
                """.lines();
    }

    static Stream<String> optionScripts() {
        return """
                each -k -n2 echo {1}-{2} a{}b ::: 1 2 3
                each -k -N2 echo {1}-{2} a{}b 'c {.}x{#} d{#}' ::: 1.e '2 2' 3
                seq 5 | each -k --max-args=3 --tag echo; each -k -N0 --dry-run -q echo {#} {} ::: a b
                each -k -q -N2 printf '%s|' 'x {}y' ::: a b ::: c d
                printf 'a, b\\n\\n c ,\\n' | each -k --dry-run --colsep , echo {1} {2} {3} = {}
                printf 'x,y\\r\\n1.a,2\\r\\n\\r\\n3,4\\r\\n' | each -k -C, --header : --tagstring {y} echo {x.} { z }
                printf 'n\\tm\\na b\\tc\\n' > t; each --header : 'echo {m} > {n}' :::: t
                printf 'a  b\\nc d\\ne f\\n' | each -k -N2 -C '[[:space:]]+' echo {4} {1}
                for c in xdigit word ascii ^alpha; do each -C "x[[:$c:]]" echo {3} {2} {1} ::: 1xg2xf3x-4; done
                each -k --header : echo {b/} {a} ::: a 1 2 ::: b c/d e
                each -I @ --tag echo @ {} {1} {.} @. ::: a.b
                each -kC' ' echo {2} ::: 'a b'; each -C= echo {2} ::: c=d
                each -k --link echo ::: 1 2 3 ::: a b
                seq 2 > l; each -k echo ::: x y ::: 1 2 3 :::+ a b c ::::+ l ::: p q
                each -k -N2 --tagstring '\\033[1m{#}\\tp{}' 'printf "a\\rb\\n"; :' ::: a b c
                each -k --lb --tagstring {} 'echo a; sleep 0.3; printf "b\\nc"; : {}' ::: x y
                each -j2 --line-buffer ::: 'echo a; until [ -s out ]; do sleep 0.05; done; echo b' > out
                each -j2 --lb ::: 'printf a; touch 1; until [ -s out ]; do sleep 0.05; done; echo b' 'until [ -e 1 ]; do sleep 0.05; done; sleep 0.3; echo c' > out
                each -u --tag 'printf {}; until [ -s out ]; do sleep 0.05; done; echo b' ::: a > out
                each -u --retries 3 'echo x >> {}; wc -l < {}; false' ::: f
                each --lb 'seq 300000; sleep 0.3; seq 300000; :' ::: a | cksum
                each -j2 --delay 0.5 'date +%s%N >> t; :' ::: a b; echo $(($(tail -1 t) - $(head -1 t) > 300000000)); rm t
                seq 20000 | each -k --pipe --block 10k 'echo {#}; wc'
                seq 7 | each -k --pipe --header : -N2 paste -s; each --pipe wc < /dev/null
                { seq 30; printf '%050d\\n' 1; seq 30; printf end; } > n; each -k --pipe --block 16 wc < n
                seq 3000 > n; each -k --pipepart -a n --header : --block 4k 'sed -n "1,2p;\\$p"'
                seq 3 | each -k --pipe -N2 --retries 2 'cat >> {#}; false'
                echo text > a; each --no-notice --trc {}.gz 'gzip -n < {} > {}.gz' ::: a
                each -j1 --verbose echo {%} {} ::: a b 2>&1 | grep -v INFO; each -t --dry-run echo ::: c 2>&1
                each -j3 'touch {%}-$PARALLEL_JOBSLOT; until [ $(ls | wc -l) = 3 ]; do sleep 0.05; done' ::: $(seq 9)
                each -j1 --joblog log --tagstring {%} "echo '{%}' {}" ::: '{%}'; cut -f9 log; rm log
                export PARALLEL='-k -j 2 --tag echo'; each -j1 x ::: a b; each -j 1 --plain echo ::: c
                """.lines();
    }

    private Effects run(String program, String name, String script) throws Exception {
        Path directory = Files.createDirectory(folder.resolve(name));
        Path output = folder.resolve(name + ".out");
        Path file = Files.writeString(folder.resolve(name + ".sh"), "each() { " + program + " \"$@\"; }\n" + script);
        Process shell = new ProcessBuilder("bash", file.toString())
                .directory(directory.toFile())
                .redirectOutput(output.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        shell.getOutputStream().close();
        try {
            // A script starts up to seven programs, each of which can take 20 seconds on a busy machine.
            assertThat(shell.waitFor(5, TimeUnit.MINUTES)).as("has ended").isTrue();
        } finally {
            shell.descendants().forEach(ProcessHandle::destroyForcibly);
        }
        return new Effects(Files.readString(output), shell.exitValue(), filesIn(directory));
    }

    private static Map<String, String> filesIn(Path directory) throws IOException {
        Map<String, String> files = new TreeMap<>();
        try (Stream<Path> all = Files.list(directory)) {
            for (Path file : all.toList()) {
                files.put(file.getFileName().toString(), Files.readString(file, StandardCharsets.ISO_8859_1));
            }
        }
        return files;
    }

    @ParameterizedTest
    @MethodSource("scripts")
    void each_supportedOptions_haveTheEffectsOfGnuParallel(String script) throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/parallel")), "GNU parallel is not installed");

        assertThat(run(GRIDSPACE, "ours", script))
                .isEqualTo(run("PARALLEL_SHELL=/bin/bash parallel --will-cite", "theirs", script));
    }

    @ParameterizedTest
    @MethodSource("optionScripts")
    void options_forTablesPartsAndLiveOutput_haveTheEffectsOfGnuParallel(String script) throws Exception {
        each_supportedOptions_haveTheEffectsOfGnuParallel(script);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', quoteCharacter = '~', textBlock = """
            printf '\\357\\273\\277a\\r\\nb\\r\\n' | each -k printf '[%s]'     # [a][b]                   # 0
            printf 'é\\r\\nb' | iconv -f UTF-8 -t UTF-16 | each -k printf '[%s]' # [é][b]                   # 0
            each printf '[%q]' ::: $'a\\nb'                                     # [$'a\\nb']               # 0
            each {1} {2} ::: echo ::: '$(echo x)'                               # $(echo x)                # 0
            printf '\\357\\273\\277a,b\\r\\n1,2\\r\\n' | each -C, --header : echo {a}{b}. # 12.                # 0
            printf 'a,b\\n1,2\\n' | each -C, --header : echo {z} 2>&1           # no column z              # 255
            each --verbose --resume echo ::: a 2>&1 | tail -1                   # --cache                  # 0
            PARALLEL='--load 80%' each echo ::: a 2>&1                          # --load in $PARALLEL      # 255
            PARALLEL=4 each echo ::: a                                          # a                        # 0
            each echo '{= s/a/b/ =}' ::: a 2>&1                                 # =} of GNU parallel       # 255
            seq 100000 | each -n 100000 echo | wc -w                            # 100000                   # 0
            each -u ::: 'while echo y; do sleep 0.01; done' | head -1           # y                        # 0
            each echo :::: absent 2>&1                                          # absent                   # 255
            each --launch-with no-ssh echo ::: a 2>&1 | grep -c 'cannot run'    # 1                        # 0
            yes | each echo | head -1                                           # y                        # 0
            """)
    void each_whereItDiffers_keepsTextOrSaysWhy(String script, String output, int exitCode) throws Exception {
        Effects effects = run(GRIDSPACE, "ours", script);

        assertThat(effects.output()).contains(output);
        assertThat(effects.exitCode()).isEqualTo(exitCode);
    }

    @Test
    void cache_withPartsAndLiveOutput_runsOnlyWhatHasChanged() throws Exception {
        Effects effects = run("GRIDSPACE_DIR=../state " + GRIDSPACE, "ours", """
                touch runs
                for last in 4 5; do
                  seq $last | each -k --cache --lb --pipe -N2 'echo >> run?; : {%}; paste -s'
                done
                """);

        assertThat(effects).isEqualTo(new Effects("1\t2\n3\t4\n1\t2\n3\t4\n5\n", 0, Map.of("runs", "\n\n\n")));
    }

    @Test
    void pipe_eightTimesTheHeap_reachesTheCommands() throws Exception {
        Effects effects = run("JAVA_TOOL_OPTIONS=-Xmx64m " + GRIDSPACE, "ours", """
                yes 1234567 | head -c 512M | each -j2 --pipe --block 128M wc -c
                """);

        assertThat(effects.output()).isEqualTo("134217728\n".repeat(4));
    }

    @Test
    void jobs_moreThanResultsOfUnknownSizeWouldAllow_allRunAtOnce() throws Exception {
        Effects effects = run("JAVA_TOOL_OPTIONS=-Xmx256m " + GRIDSPACE, "ours", """
                each -j70 'touch {}; until set -- *; [ $# = 70 ]; do sleep 0.5; done' ::: $(seq 70)
                """);

        assertThat(effects.files()).hasSize(70);
    }

    @Test
    void each_onTwoWorkersOfOneMachine_fillsAllSlotsWithDistinctNumbersAndPrintsLines() throws Exception {
        Effects effects = run(GRIDSPACE + " --launch-with sh --workers 2 --slots 2", "ours", """
                each -j100% --lb "echo {%} \\$PARALLEL_JOBSLOT; until [ \\$(wc -l < $PWD/out) = 4 ]; do sleep 0.1; done" ::: a b c d > out
                sort out
                """);

        assertThat(effects.output()).isEqualTo("1 1\n2 2\n3 3\n4 4\n");
    }

    @Test
    void each_withARelativeLimit_letsARangeOfWorkersGrow() throws Exception {
        Effects effects = run(GRIDSPACE + " --launch-with sh --workers 0..4 --slots 2", "ours", """
                each -j50% "echo {} >> $PWD/out; until [ \\$(wc -l < $PWD/out) = 4 ]; do sleep 0.1; done" ::: a b c d
                sort out
                """);

        assertThat(effects.output()).isEqualTo("a\nb\nc\nd\n");
    }

    @Test
    void each_onAWorkerThatStartsNoPrograms_endsWithTheRemedy() throws Exception {
        try (var grid = new HandmadeGrid(folder, 1)) {
            Effects effects = run(GRIDSPACE + " --tracker " + grid.trackerAddress(), "ours", "each echo ::: a 2>&1");

            assertThat(effects.exitCode()).isNotZero();
            assertThat(effects.output().lines())
                    .last()
                    .asString()
                    .startsWith("gridspace each: a worker does not let your tasks start programs")
                    .containsOnlyOnce("programs.policy")
                    .endsWith("--programs");
        }
    }

    @Test
    void each_onAWorkerThatCannotSeeTheFiles_transfersThem() throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/bwrap")), "bubblewrap is not installed");
        try (TrackerServer tracker =
                        TrackerServer.start(new TrackerConfig(GridNetwork.LOOPBACK, 0, 0, null, List.of(""), false));
                SpaceHost space =
                        SpaceHost.start(new SpaceHostConfig("main", GridNetwork.loopback(tracker.address()), 0));
                WorkerNode worker = WorkerNode.start(WorkerConfig.of(
                                GridNetwork.loopback(tracker.address()), SourceCheckout.file("policy/programs.policy"))
                        .withSlots(2))) {
            assertThat(worker.awaitRegistered(Duration.ofMinutes(1))).isTrue();
            String program = GRIDSPACE + " --tracker " + tracker.address() + " --space "
                    + space.address().name();

            Effects effects = run(program, "ours", """
        seq 200000 > 'a b.txt'; echo c > c.txt; printf '#!/bin/sh\\nwc -l < "$1"' > count; chmod +x count
        each -k --basefile count --transferfile {} --return {.}.n './count {} > {.}.n; touch x' ::: 'a b.txt' "$PWD/c.txt" absent 2> err
        echo $?; grep -c 'discarding x\\|cannot read' err
        each -k --pipepart -a 'a b.txt' --block 1m wc -l
                    each --basefile 'a b.txt' --return o 'echo {} $(find . -type f -size +9) > o' ::: /usr 2>&1; cat o; rm o
                    each --halt soon,fail=1 'sleep 0.5; echo; exit {}' ::: $(seq 20) 2> err | wc -l
                    each -j2 'echo {%}; sleep 3' ::: a b | sort
                    echo d > d.txt; seq 3 | each -k --pipe -N2 --lb paste -s
                    each -N2 --trc {.}.m 'for f in {} ; do cp $f ${f%.txt}.m; done' ::: c.txt d.txt; cat *.m
                    rm *.txt *.m count err
        """);

            assertThat(effects)
                    .isEqualTo(new Effects(
                            "1\n2\n158730\n41270\n/usr ./a b.txt\n2\n1\n2\n1\t2\n3\nc\nd\n",
                            0,
                            Map.of("a b.n", "200000\n", "c.n", "1\n")));
        }
    }
}
