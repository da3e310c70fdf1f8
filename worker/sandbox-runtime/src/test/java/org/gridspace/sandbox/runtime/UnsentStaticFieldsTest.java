package org.gridspace.sandbox.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gridspace.testkit.CompiledSources.LICENSE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.Callable;
import org.gridspace.sandbox.runtime.StrictJob.Outcome;
import org.gridspace.testkit.CompiledSources;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Runs a program whose settings are in a module of its own, which may look like a library. Each task must give the
 * answer of a thread, or cause a warning. {@code -Dgridspace.model.seed=N} changes the seed.
 */
class UnsentStaticFieldsTest {
    private static final long SEED = Long.getLong("gridspace.model.seed", 20_260_101L);
    private static final List<String> WRAPPERS = List.of("%s", "timed(%s)", "M.checked(%s)");

    /** In the code of the program, {@code M} stands for the module's class. */
    private static final List<Setting> SETTINGS = List.of(
            new Setting("public static int value;", "M.value = n", "M.value"),
            new Setting(
                    "private static long value; public static void set(int n) { value = n; } public static long of() { return value; }",
                    "M.set(n)",
                    "M.of()"),
            new Setting("public static String value;", "M.value = \"v\" + n", "String.valueOf(M.value)"),
            new Setting("public static final int[] value = {0};", "M.value[0] = n", "M.value[0]"),
            new Setting(
                    "public static final List<Integer> value = new ArrayList<>();", "M.value.add(n)", "M.value.size()"),
            new Setting(
                    "public static final AtomicInteger value = new AtomicInteger();",
                    "M.value.set(n)",
                    "M.value.get()"),
            new Setting(
                    "private static final Map<String, Integer> value = new HashMap<>(); public static void load(int n) { for (String key : List.of(\"a\")) { value.put(key, n); } } public static int of() { return value.getOrDefault(\"a\", 0); }",
                    "M.load(n)",
                    "M.of()"),
            new Setting(
                    "private static final M ONE = new M(); private int value; public static M get() { return ONE; } public void setValue(int n) { value = n; } public int of() { return value; }",
                    "M.get().setValue(n)",
                    "M.get().of()"),
            new Setting(
                    "private static M one; public int value; public static M get() { if (one == null) { one = new M(); } return one; }",
                    "M.get().value = n",
                    "M.get().value"),
            new Setting(
                    "public record Rate(int value) {} public static Rate rate = new Rate(0);",
                    "M.rate = new M.Rate(n)",
                    "M.rate.value()"),
            new Setting(
                    "public enum Config { ONE; public int value; }", "M.Config.ONE.value = n", "M.Config.ONE.value"));

    /** State that differs between processes without changing any answer. */
    private static final List<Setting> CACHES = List.of(
            new Setting(
                    "private static final Map<Integer, Integer> known = new HashMap<>(); public static int of(int n) { return known.computeIfAbsent(n, k -> k * k); }",
                    "M.of(n)",
                    "M.of(0)"),
            new Setting(
                    "private static long calls; public static int of() { calls++; return 1; }",
                    "M.of(); M.of()",
                    "M.of()"),
            new Setting(
                    "private static int[] table; public static int of() { if (table == null) { table = new int[] {1}; } return table[0]; }",
                    "M.of()", "M.of()"),
            new Setting(
                    "private static long start = System.nanoTime(); public static boolean of() { return start != 1; }",
                    "M.of()",
                    "M.of()"));

    private static final Setting LOST_WRITE = new Setting("public static int value;", "", "++M.value");

    @TempDir
    private static Path folder;

    private static CompiledSources compiled;

    /** The members of a module's class, the statement that sets the value {@code n}, and a task's expression. */
    private record Setting(String members, String set, String read) {}

    private enum Packaging {
        FOLDER,
        ONE_JAR,
        SEVERAL_JARS,
        LICENSED_JAR,
        DOWNLOADED_JAR,
        LICENSED_FAT_JAR;

        boolean hidesTheModule() {
            return compareTo(LICENSED_JAR) >= 0;
        }
    }

    private static List<Setting> all() {
        List<Setting> all = new ArrayList<>(SETTINGS);
        all.addAll(CACHES);
        all.add(LOST_WRITE);
        return all;
    }

    @BeforeAll
    static void compile() throws IOException {
        var random = new Random(SEED);
        Path module = Files.createDirectories(folder.resolve("module"));
        Path program = Files.createDirectories(folder.resolve("program"));
        var methods = new StringBuilder("static <T> Callable<T> timed(Callable<T> task) { return () -> task.call(); }");
        for (int i = 0; i < all().size(); i++) {
            Setting each = all().get(i);
            String source = """
                    package billing; import java.util.*; import java.util.concurrent.*; import java.util.concurrent.atomic.*;
                    public class M { %s public static <T> Callable<T> checked(Callable<T> task) { return () -> task.call(); } }
                    """.formatted(each.members());
            Files.writeString(module.resolve("M" + i + ".java"), source.replaceAll("\\bM\\b", "M" + i));
            String task = WRAPPERS.get(random.nextInt(WRAPPERS.size())).replace("%s", "() -> " + each.read());
            String method = "public static Callable<?> task%d(int n) { if (n > 0) { %s; } return %s; }\n";
            methods.append(
                    method.replace("%d", "" + i).formatted(each.set(), task).replaceAll("\\bM\\b", "M" + i));
        }
        Files.writeString(
                program.resolve("Main.java"),
                "package shop; import billing.*; import java.util.concurrent.*; public class Main { " + methods + " }");
        CompiledSources.of(module, folder.resolve("old"), "--release", "16");
        compiled = CompiledSources.of(
                program, folder.resolve("classes"), "-cp", folder.resolve("old").toString());
        CompiledSources.of(module, compiled.classes());
    }

    private static List<Path> classPath(Packaging packaging) throws IOException {
        Path jars = Files.createTempDirectory(folder, "jars");
        Path main = jars.resolve("main.jar");
        return switch (packaging) {
            case FOLDER -> List.of(compiled.classes());
            case ONE_JAR -> List.of(compiled.jar(main, "shop", "billing"));
            case SEVERAL_JARS -> List.of(compiled.jar(main, "shop"), compiled.jar(jars.resolve("b.jar"), "billing"));
            case LICENSED_JAR ->
                List.of(compiled.jar(main, "shop"), compiled.jar(jars.resolve("b.jar"), "billing", LICENSE));
            case DOWNLOADED_JAR -> {
                Path version = Files.createDirectories(jars.resolve("billing/1.0"));
                Files.createFile(version.resolve("billing-1.0.pom"));
                yield List.of(compiled.jar(main, "shop"), compiled.jar(version.resolve("billing-1.0.jar"), "billing"));
            }
            case LICENSED_FAT_JAR -> {
                Path shop = Files.createDirectories(folder.resolve("old/shop"));
                Files.copy(compiled.classes().resolve("shop/Main.class"), shop.resolve("Main.class"));
                yield List.of(new CompiledSources(folder.resolve("old")).jar(main, "shop", "billing", LICENSE));
            }
        };
    }

    /** @param value the value to set first, or 0 to set none */
    private static Callable<?> task(StrictJob job, int setting, int value) throws ReflectiveOperationException {
        return (Callable<?>) Objects.requireNonNull(
                job.load("shop.Main").getMethod("task" + setting, int.class).invoke(null, value));
    }

    @ParameterizedTest
    @EnumSource(Packaging.class)
    void run_settingChangedByTheProgram_arrivesOrIsNamedInAWarning(Packaging packaging) throws Exception {
        var random = new Random(SEED + packaging.name().hashCode());
        List<Setting> order = new ArrayList<>(SETTINGS);
        Collections.shuffle(order, random);
        try (var job = new StrictJob(classPath(packaging))) {
            for (Setting each : order) {
                for (int value : new int[] {0, 1 + random.nextInt(100)}) {
                    Callable<?> task = task(job, SETTINGS.indexOf(each), value);

                    Outcome outcome = job.run(task, job.load("shop.Main"));

                    if (value > 0 && packaging.hidesTheModule()) {
                        assertThat(outcome.warning())
                                .as("seed %d, %s", SEED, each)
                                .contains("value` of billing.M", "gridspace.program-packages=billing");
                    } else {
                        assertThat(outcome).as("seed %d, %s", SEED, each).isEqualTo(new Outcome(task.call(), null));
                    }
                }
            }
        }
    }

    @Test
    void run_cacheOfALibrary_causesNoWarning() throws Exception {
        try (var job = new StrictJob(classPath(Packaging.LICENSED_JAR))) {
            for (Setting each : CACHES) {
                Callable<?> task = task(job, all().indexOf(each), 7);

                assertThat(job.run(task, job.load("shop.Main")))
                        .as("%s", each)
                        .isEqualTo(new Outcome(task.call(), null));
            }
        }
    }

    @Test
    void run_taskAssignsAFieldOfALibrary_warnsEveryTime() throws Exception {
        try (var job = new StrictJob(classPath(Packaging.LICENSED_JAR))) {
            for (int i = 0; i < 2; i++) {
                Outcome outcome = job.run(task(job, all().size() - 1, 0), job.load("shop.Main"));

                assertThat(outcome.warning()).contains("change the static field `value` of billing.M", "(Main.java:");
            }
        }
    }
}
