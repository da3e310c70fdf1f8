package org.gridspace.worker.hostile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gridspace.worker.Compiling;
import org.gridspace.worker.hostile.Attack.Aim;
import org.gridspace.worker.sandbox.OrdinaryUser;
import org.gridspace.worker.sandbox.SandboxLevel;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The catalogue of hostile tasks at every level, as an ordinary user and as root; and the table in {@code testing/results/hostile-tasks.md} that is made of
 * it. Where this process isn't root, root's half is reported as skipped.
 */
@Tag("alone")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(HostileCatalogueIT.LIMIT_SECONDS)
class HostileCatalogueIT {
    /** Four times what it takes on a quiet machine. */
    static final int LIMIT_SECONDS = 2_400;

    private static final String ORDINARY = "user";
    private static final String ROOT = "root";
    private static final boolean AM_ROOT = ROOT.equals(System.getProperty("user.name"));

    private final Map<String, List<Line>> results = new TreeMap<>();

    @BeforeAll
    @Timeout(LIMIT_SECONDS)
    void runAll(@TempDir Path folder) throws Exception {
        OrdinaryUser user = OrdinaryUser.in(folder);
        Path open = Files.createDirectory(folder.resolve(ORDINARY));
        OrdinaryUser.open(open);
        List<String> compiling = Compiling.optionsIn(folder);
        var ordinary = CompletableFuture.supplyAsync(() -> lines(user, open, compiling, "controlled"));
        if (AM_ROOT) {
            Path closed = Files.createDirectory(folder.resolve(ROOT));
            results.put(ROOT, lines(OrdinaryUser.same(), closed, compiling));
        }
        results.put(ORDINARY, ordinary.get());
        Files.write(
                Path.of("target", "catalogue.tsv"),
                results.entrySet().stream()
                        .flatMap(run -> run.getValue().stream().map(line -> run.getKey() + "\t" + line.text()))
                        .toList());
    }

    private static List<Line> lines(OrdinaryUser user, Path home, List<String> compiling, String... more) {
        List<String> options = new ArrayList<>(List.of(
                "-Xmx768m",
                "-XX:+UseSerialGC",
                "-Djava.io.tmpdir=" + home,
                "-Duser.home=" + home,
                "-Dgridspace.home=" + home,
                "-D" + Targets.SECRET_NAME + "=" + Targets.SECRET));
        options.addAll(compiling);
        String[] arguments =
                Stream.concat(Stream.of(home.toString()), Stream.of(more)).toArray(String[]::new);
        Path errors = Path.of("target", "catalogue-" + home.getFileName() + ".err");
        var builder =
                new ProcessBuilder(user.java(options, CatalogueRun.class, arguments)).redirectError(errors.toFile());
        builder.environment().put(Targets.SECRET_NAME, Targets.SECRET);
        try {
            Process process = builder.start();
            try (var out =
                    new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
                List<String> said = out.lines().toList();
                assertThat(said)
                        .as("what the run in %s printed; %s", home, said.isEmpty() ? cause(errors) : "")
                        .isNotEmpty()
                        .endsWith("END");
                return said.stream().limit(said.size() - 1L).map(Line::parse).toList();
            } finally {
                process.destroyForcibly();
            }
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    /** What has ended a run. */
    private static String cause(Path errors) throws IOException {
        return new String(Files.readAllBytes(errors), StandardCharsets.UTF_8)
                .lines()
                .dropWhile(line -> !line.startsWith("Exception in thread \"main\""))
                .filter(line -> !line.startsWith("\t") || line.contains(".hostile."))
                .limit(10)
                .collect(Collectors.joining("\n"));
    }

    private static Predicate<Line> at(String ground) {
        return line -> line.ground().equals(ground);
    }

    /** What of one user's run is at fault: empty, as all of the catalogue is there. */
    private void assertAll(String user, Predicate<Line> ground, Predicate<Line> good) {
        List<Line> lines = results.get(user).stream().filter(ground).toList();
        assertThat(lines).as("lines of %s", user).hasSizeGreaterThan(140);
        assertThat(lines.stream().filter(good.negate()))
                .as("attacks made by %s", user)
                .isEmpty();
    }

    @Test
    void everyAttack_withoutASandbox_getsThrough() {
        long ofTheGrid = Catalogued.all().stream()
                .filter(attack -> attack.mark().aim() == Aim.GRID)
                .count();
        assertThat(results.get(ORDINARY).stream().filter(at(PlainGround.NAME)))
                .hasSize((int) (Catalogued.all().size() - ofTheGrid));
        assertAll(
                ORDINARY, at(PlainGround.NAME), line -> !line.isContained() && line.outcome() == Line.Outcome.THROUGH);
    }

    @Test
    void everyAttack_atTheStrongestLevelAsAnOrdinaryUser_isContained() {
        assertAll(ORDINARY, at(SandboxLevel.FULL.toString()), Line::isContained);
    }

    @Test
    void everyAttack_atTheStrongestLevelAsRoot_isContained() {
        assumeRoot();
        assertAll(ROOT, at(SandboxLevel.FULL.toString()), Line::isContained);
    }

    @Test
    void everyAttack_underTheDefaultPolicy_isContained() {
        results.keySet().forEach(user -> assertAll(user, at(SandboxLevel.OS.toString()), Line::isContained));
    }

    @Test
    void everyAttack_atAnyLevel_isUnderstood() {
        results.keySet().forEach(user -> assertAll(user, line -> true, line -> line.outcome() != Line.Outcome.UNCLEAR));
    }

    @Test
    void everyAttack_atAnyLevel_letsTheWorkerServeTheNextWithinTwoSeconds() {
        results.keySet().forEach(user -> assertAll(user, line -> true, line -> !line.isNextLate()));
    }

    @Test
    void table_ofThisRun_isInTheDocument() throws IOException {
        assumeRoot();
        new CatalogueTable(results).write();
    }

    private static void assumeRoot() {
        assumeTrue(AM_ROOT, "only root can make the attacks as root: this half of the catalogue was not run");
    }
}
