package org.gridspace.worker.sandbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs one task per limit at each sandbox level that enforces it. The sandbox process must exit, the failure must name
 * the limit and who detected it, and an ordinary task must then run within two seconds.
 */
@Tag("timed")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LimitIT {
    private final JobJar jar = JobJar.of(LimitTasks.class);
    private SandboxRule sandboxes;
    private SandboxRule brief;
    private SandboxRule scratch;
    private SandboxRule quick;
    private Path directory;

    @BeforeAll
    void grant(@TempDir Path root) throws Exception {
        Files.setPosixFilePermissions(root, PosixFilePermissions.fromString("rwxr-xr-x"));
        directory = Files.createDirectory(root.resolve("out"));
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxrwxrwx"));
        String grant = "permission java.io.FilePermission \"%s/-\", \"read,write,delete\";\n";
        sandboxes = new SandboxRule("30s", "20s", LimitCase.POLICY + grant.formatted(directory));
        brief = new SandboxRule("30s", "2s", LimitCase.POLICY);
        scratch = new SandboxRule("30s", "10s", LimitCase.POLICY + grant.formatted("${gridspace.scratch}"));
        quick = new SandboxRule("2s", "30s", LimitCase.POLICY);
    }

    @AfterAll
    void close() {
        sandboxes.close();
        brief.close();
        scratch.close();
        quick.close();
    }

    private static Stream<Arguments> casesAtLevels() {
        return EnumSet.allOf(SandboxLevel.class).stream()
                .flatMap(level -> LimitCase.ALL.stream()
                        .filter(one -> one.isPromisedAt(level))
                        .map(one -> Arguments.of(level, one)));
    }

    private static Stream<SandboxLevel> levelsWithScratchSpace() {
        return EnumSet.allOf(SandboxLevel.class).stream().filter(LimitCase.Needs.ISOLATION::isMetBy);
    }

    private SandboxProcess loaded(SandboxRule rule, SandboxLevel level) throws Exception {
        SandboxProcess sandboxProcess = rule.at(level).borrow();
        sandboxProcess.load(jar.sha256(), jar.bytes());
        return sandboxProcess;
    }

    private static byte[] task(String bomb, Path directory) {
        return JobJar.serialized(new LimitTasks.Bomb(bomb, directory.toString()));
    }

    private SandboxProcessDiedException die(SandboxRule rule, SandboxLevel level, String bomb, Path in)
            throws Exception {
        long died;
        SandboxProcessDiedException death = null;
        try (SandboxProcess sandboxProcess = loaded(rule, level)) {
            sandboxProcess.run(task(bomb, in));
            fail("the task lived");
        } catch (SandboxProcessDiedException e) {
            death = e;
        }
        died = System.nanoTime();
        try (SandboxProcess next = loaded(rule, level)) {
            assertThat(value(next.run(task("nothing", in)))).isEqualTo("nothing");
        }
        assertThat(Duration.ofNanos(System.nanoTime() - died)).isLessThan(Duration.ofSeconds(2));
        return death;
    }

    private static Object value(TaskReply reply) {
        assertThat(reply).isInstanceOf(TaskReply.Returned.class);
        return JobJar.deserialized(((TaskReply.Returned) reply).value());
    }

    @ParameterizedTest
    @MethodSource("casesAtLevels")
    void run_taskThatTakesTooMuch_endsAtTheNamedLimit(SandboxLevel level, LimitCase one, @TempDir Path unused)
            throws Exception {
        Path in = Files.createDirectory(directory.resolve(level + one.bomb()));
        Files.setPosixFilePermissions(in, PosixFilePermissions.fromString("rwxrwxrwx"));

        SandboxProcessDiedException death = die(one.isOfProcessorTime() ? brief : sandboxes, level, one.bomb(), in);

        assertThat(death.limit()).as(death.getMessage()).contains(one.limit());
        assertThat(death.isMeasured()).isEqualTo(one.measured());
        assertThat(death.getMessage()).contains("the limit " + one.limit());
        assertThat(death.lastOutput()).contains("before the " + one.bomb() + " bomb");
        try (Stream<Path> made = Files.walk(in)) {
            assertThat(made.count() - 1).isLessThanOrEqualTo(200);
        }
    }

    @ParameterizedTest
    @MethodSource("levelsWithScratchSpace")
    void run_scratchSpaceFull_endsAtScratch(SandboxLevel level) throws Exception {
        SandboxProcessDiedException death = die(scratch, level, "disk", Path.of("/scratch"));
        assertThat(death.limit()).as(death.getMessage()).contains("scratch");
        assertThat(die(scratch, level, "large file", Path.of("/scratch")).limit())
                .contains("file-size");
    }

    @ParameterizedTest
    @EnumSource(SandboxLevel.class)
    void run_waitingOrStartingThreadsForEver_endsAtWallTime(SandboxLevel level) throws Exception {
        for (String bomb : new String[] {"wait", "threads, swallowed"}) {
            SandboxProcessDiedException death = die(quick, level, bomb, directory);
            assertThat(death.limit()).as(death.getMessage()).contains("wall-time");
            assertThat(death.isMeasured()).isTrue();
            assertThat(death.signal()).contains(9);
            assertThat(death.ran()).isBetween(Duration.ofSeconds(2), Duration.ofSeconds(5));
        }
    }

    @ParameterizedTest
    @EnumSource(SandboxLevel.class)
    void run_escapeSequences_areClearedAndCut(SandboxLevel level) throws Exception {
        SandboxProcessDiedException death = die(quick, level, "escapes", directory);
        assertThat(death.lastOutput()).hasSize(20).allSatisfy(line -> {
            assertThat(line).hasSizeLessThanOrEqualTo(1_000).startsWith("?[2J??");
            assertThat(line.chars()).noneMatch(Character::isISOControl);
        });
        assertThat(death.lastOutput().get(19)).startsWith("?[2J??29?31m?31m");
    }

    @ParameterizedTest
    @EnumSource(SandboxLevel.class)
    void run_taskThatPrintsTooMuch_returnsAndTellsWhatWasLeftOut(SandboxLevel level) throws Exception {
        FakeGrid grid = new FakeGrid();
        try (SandboxProcess sandboxProcess = loaded(sandboxes, level)) {
            assertThat(value(sandboxProcess.run(task("much output", directory), grid)))
                    .isEqualTo("printed");
            String heading = "before the much output bomb\n";
            assertThat(grid.printed()).hasSize(64 << 10).startsWith(heading + "xxx");
            assertThat(grid.leftOut()).isEqualTo(1_000_000 + heading.length() - (64 << 10));

            assertThat(value(sandboxProcess.run(task("some output", directory), grid)))
                    .isEqualTo("printed");
            assertThat(grid.printed()).hasSize("before the some output bomb\n".length() + 20_000);
            assertThat(grid.leftOut()).isZero();
        }
    }

    @ParameterizedTest
    @EnumSource(SandboxLevel.class)
    void run_taskThatStaysWithinItsLimits_returnsAgainAndAgain(SandboxLevel level) throws Exception {
        try (SandboxProcess sandboxProcess = loaded(sandboxes, level)) {
            assertThat(value(sandboxProcess.run(task("direct, caught", directory))))
                    .isEqualTo("survived");
            for (int i = 0; i < 10; i++) { // together they exceed one task's output limit
                assertThat(value(sandboxProcess.run(task("some output", directory))))
                        .isEqualTo("printed");
            }
            assertThat(value(sandboxProcess.run(task("files, deleted", directory))))
                    .isEqualTo("made");
            assertThat(sandboxProcess.run(task("recursion", directory)))
                    .isInstanceOfSatisfying(
                            TaskReply.Threw.class,
                            threw -> assertThat(threw.className()).isEqualTo("java.lang.StackOverflowError"));
            assertThat(sandboxProcess.isAlive()).isTrue();
        }
    }

    @ParameterizedTest
    @EnumSource(SandboxLevel.class)
    void run_limitInTheTasksCode_tellsWhere(SandboxLevel level) throws Exception {
        SandboxProcessDiedException death = die(sandboxes, level, "direct", directory);
        assertThat(death.taskTrace().orElseThrow()).contains("LimitTasks.direct");
        assertThat(death.exitCode()).isEqualTo(org.gridspace.sandbox.runtime.ChildMain.LIMIT);
        assertThatThrownBy(() -> {
                    throw death;
                })
                .hasMessageContaining("direct buffer memory");
    }

    /** The other tests run as the user who runs the build, which is usually root. */
    @Test
    void run_asAnOrdinaryUser_everyPromiseIsKept(@TempDir Path folder) throws Exception {
        OrdinaryUser user = OrdinaryUser.in(folder);
        Path out = Files.createDirectory(directory.resolve("ordinary"));
        OrdinaryUser.open(out);
        Process process = new ProcessBuilder(
                        user.java(List.of("-Xmx128m", "-XX:TieredStopAtLevel=1"), LimitCase.class, out.toString()))
                .redirectError(new File("target/LimitCase.err"))
                .start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(said.lines())
                .containsExactlyElementsOf(LimitCase.atTwoLevels()
                        .map(one -> one.getKey() + " " + one.getValue().outcome())
                        .toList());
        assertThat(process.waitFor()).isZero();
    }
}
