package org.gridspace.parity;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.gridspace.cli.program.maven.MavenLibraries;
import org.gridspace.local.EmbeddedGrid;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that programs can read the entries that they write, with values of libraries and across versions. */
class EntryValuesIT {
    private static final Path SOURCES = Path.of("src", "test", "entries");
    private static final Pattern SETTING = Pattern.compile("'-Dgridspace\\.allow=([^']+)'");

    @TempDir
    private static Path folder;

    private static Path classes;
    private static List<Path> libraries;
    private static EmbeddedGrid grid;

    @BeforeAll
    static void compile() throws Exception {
        Path source = SOURCES.resolve("LibraryEntries.java");
        libraries = new MavenLibraries().apply(Library.read(source).coordinates());
        classes = Files.createDirectories(folder.resolve("classes"));
        Program.compile(source, classes, join(libraries, Program.gridspace()));
        grid = EmbeddedGrid.start(1);
    }

    @AfterAll
    static void stop() {
        grid.close();
    }

    @Test
    void libraryValues_fromSeparateJars_comeBackOrAreRefusedWithASettingThatHelps() throws Exception {
        Program program = Program.on(join(List.of(classes), libraries), folder.resolve("jars.log"), "LibraryEntries");
        Map<String, String> answers = program.onGrid(grid.uri());
        assertEqualOrRefused(answers);
        assertThat(answers.get("other Guava multimap"))
                .contains("LibraryEntries$WithMultimap, field value", "allow=com.google.common.collect.**'");

        String advised = SETTING.matcher(answers.values().toString())
                .results()
                .map(found -> found.group(1))
                .collect(Collectors.joining(","));
        Map<String, String> after = program.onGrid(grid.uri(), "-Dgridspace.allow=" + advised);

        after.values().removeIf("equal"::equals);
        assertThat(after).containsOnlyKeys("other JSON with a decimal", "other JSON with a decimal in a pair");
    }

    @Test
    void libraryValues_fromAFatJar_comeBackOrAreRefused() throws Exception {
        assertEqualOrRefused(Program.on(List.of(fatJar()), folder.resolve("fat.log"), "LibraryEntries")
                .onGrid(grid.uri()));
    }

    @Test
    void nestedRecord_thatGainsAndLosesAComponent_isReadByAllVersions() throws Exception {
        List<Callable<Map<String, String>>> programs = List.of(
                shop(0, "@RemovedFields(\"color\") record Item(String name, int count) {}", "new Item(\"old\", 1)"),
                shop(
                        1,
                        "enum Color { RED } record Item(Color color, String name, int count) {}",
                        "new Item(Color.RED, \"wider\", 2)"),
                shop(
                        2,
                        "enum Color { RED } @RemovedFields(\"count\") record Item(Color color, String name) {}",
                        "new Item(Color.RED, \"new\")"));
        ExecutorService threads = Executors.newCachedThreadPool();
        var items = new ArrayList<String>();
        try {
            for (Future<Map<String, String>> each : threads.invokeAll(programs)) {
                assertThat(each.get()).containsEntry("left", "0, dead: 0");
                items.add(each.get().get("items").replace("Item", ""));
            }
        } finally {
            threads.shutdownNow();
        }

        assertThat(items)
                .containsExactly(
                        "[[name=new, count=0], [name=old, count=1], [name=wider, count=2]]",
                        "[[color=RED, name=new, count=0], [color=RED, name=wider, count=2], [color=null, name=old, count=1]]",
                        "[[color=RED, name=new], [color=RED, name=wider], [color=null, name=old]]");
    }

    private static Callable<Map<String, String>> shop(int version, String item, String newItem) throws IOException {
        Path target = Files.createDirectories(folder.resolve("shop-" + version));
        String source = Files.readString(SOURCES.resolve("Shop.java"))
                .replace("ITEM_DECLARATION", item)
                .replace("NEW_ITEM", newItem)
                .replace("VERSION", Integer.toString(version));
        Program.compile(Files.writeString(target.resolve("Shop.java"), source), target, Program.gridspace());
        return () -> Program.on(List.of(target), target.resolve("log"), "Shop").onGrid(grid.uri());
    }

    private static void assertEqualOrRefused(Map<String, String> answers) {
        assertThat(answers).hasSizeGreaterThan(120);
        assertThat(answers.entrySet().stream()
                        .filter(each -> !each.getValue().equals("equal"))
                        .filter(each -> !each.getKey().startsWith("other")
                                || !each.getValue().startsWith("refused")))
                .isEmpty();
    }

    private static Path fatJar() throws IOException {
        Path jar = folder.resolve("fat.jar");
        Set<String> names = new HashSet<>();
        try (var out = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(jar)));
                Stream<Path> own = Files.walk(classes)) {
            out.setLevel(0);
            for (Path file : own.filter(Files::isRegularFile).toList()) {
                out.putNextEntry(new ZipEntry(classes.relativize(file).toString()));
                Files.copy(file, out);
            }
            for (Path library : libraries) {
                try (var in = new ZipFile(library.toFile())) {
                    for (ZipEntry entry : Collections.list(in.entries())) {
                        if (!entry.getName().startsWith("META-INF/") && names.add(entry.getName())) {
                            out.putNextEntry(new ZipEntry(entry.getName()));
                            in.getInputStream(entry).transferTo(out);
                        }
                    }
                }
            }
        }
        return jar;
    }

    private static List<Path> join(List<Path> first, List<Path> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}
