package org.gridspace.local.system.shipping;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.spi.ToolProvider;
import org.gridspace.local.system.JavaProgram;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts a program with many JVM options, and compares what its tasks see with what its own threads see. */
class ProgramSettingsIT {
    @SuppressWarnings("checkstyle:RegexpSinglelineJava") // the test reads the output
    private static final String PROGRAM = """
            package shop;

            import java.nio.file.Path;
            import java.util.*;
            import java.util.concurrent.*;
            import org.gridspace.grid.*;

            public class Main {
                static class Quiet {
                    static boolean asserts() { boolean are = false; assert are = true; return are; }
                }

                static int deep(int n) { return n == 0 ? 0 : 1 + deep(n - 1); }

                static int depth = 200_000;

                static String look() throws Exception {
                    boolean asserts = false;
                    assert asserts = true;
                    Class.forName("jdk.incubator.vector.FloatVector");
                    return List.of(
                            asserts, Quiet.asserts(), deep(depth), java.nio.charset.Charset.defaultCharset(),
                            java.text.NumberFormat.getCurrencyInstance(Locale.US).format(-5),
                            System.lineSeparator().length(), Integer.valueOf(500) == Integer.valueOf(500),
                            TimeZone.getDefault().getID(), TimeZone.getDefault().getOffset(0), Locale.getDefault(),
                            ForkJoinPool.getCommonPoolParallelism(),
                            java.util.random.RandomGenerator.getDefault().getClass()).toString();
                }

                static void compare(String what, ExecutorService pool) throws Exception {
                    String here = look();
                    String there = pool.submit(() -> look()).get();
                    System.out.println(here.equals(there) ? "same " + what : here + " but " + there);
                }

                public static void main(String[] args) throws Exception {
                    var options = LocalOptions.builder().workers(1).jvmOptions("-Dgreeting=good morning");
                    try (Grid grid = Grid.local(args.length == 0 ? options.build() : options.policy(Path.of(args[0])).build());
                            var pool = grid.executor("settings")) {
                        TimeZone.setDefault(new SimpleTimeZone(3 * 3_600_000, "Factory"));
                        compare("at first", pool);
                        TimeZone shifted = TimeZone.getTimeZone("Asia/Tokyo");
                        shifted.setRawOffset(60_000);
                        TimeZone.setDefault(shifted);
                        Locale.setDefault(new Locale("de_DE"));
                        compare("after changes", pool);
                        if (args.length == 0) {
                            System.out.println(pool.submit(() -> System.getProperty("greeting") + " "
                                    + Integer.getInteger("user.discount") + " " + Integer.getInteger("jdk.shop")).get());
                        }
                    }
                }
            }
            """;

    @TempDir
    private static Path classes;

    @BeforeAll
    static void compile() throws Exception {
        Path source = Files.writeString(classes.resolve("Main.java"), PROGRAM);
        assertThat(ToolProvider.findFirst("javac")
                        .orElseThrow()
                        .run(System.out, System.err, "-proc:none", "-d", classes.toString(), source.toString()))
                .isZero();
        Path main = classes.resolve("shop/Main.class");
        byte[] bytes = Files.readAllBytes(main);
        bytes[4] = bytes[5] = -1; // the minor version of a class that uses preview features
        Files.write(main, bytes);
    }

    @Test
    void local_programWithJvmOptions_tasksSeeTheSameWithoutAWarning(@TempDir Path folder) throws Exception {
        assertThat(outputOf(folder))
                .containsSubsequence("same at first", "same after changes", "good morning 20 7")
                .noneMatch(line -> line.contains("cannot give tasks"));
    }

    private static List<String> outputOf(Path folder, String... args) throws Exception {
        ProcessBuilder program = JavaProgram.of(
                JavaProgram.OWN_JDK,
                classes + File.pathSeparator + System.getProperty("java.class.path"),
                "-ea:shop...",
                "-da:shop.Main$Quiet",
                "-Xss64m",
                "--enable-preview",
                "--add-modules=jdk.incubator.vector",
                "-XX:AutoBoxCacheMax=1000",
                "-Dfile.encoding=ISO-8859-1",
                "-Dline.separator=\r\n",
                "-Djava.locale.providers=SPI",
                "-Djava.util.concurrent.ForkJoinPool.common.parallelism=5",
                "-Duser.discount=20",
                "-Djdk.shop=7",
                "shop.Main");
        program.command().addAll(List.of(args));
        return JavaProgram.run(program, folder).lines();
    }
}
