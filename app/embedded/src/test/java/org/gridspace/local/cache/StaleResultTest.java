package org.gridspace.local.cache;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Locale;
import java.util.Map;
import java.util.TimeZone;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import javax.tools.ToolProvider;
import org.gridspace.cache.CacheFolder;
import org.gridspace.disk.TreeDeleter;
import org.gridspace.local.cache.CacheRuns.Run;
import org.gridspace.testkit.SmallClassPath;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Edits the program {@code Heights.java} and its files between two runs. All files keep their times. */
@ExtendWith(SmallClassPath.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class StaleResultTest {
    private static final String PROGRAM = "Heights.java";
    private static final String LIBRARY = "Library.java";

    private final Map<String, String> files = new TreeMap<>(Map.of(
            LIBRARY,
            "package com.library; public class Library { public static int version() { return 2501; } }",
            "classes/META-INF/services/Heights$Plugin",
            "Heights$First #chosen",
            "classes/words.txt",
            "2601",
            "path.txt",
            "2701",
            "file.txt",
            "2801",
            "input.txt",
            "2901"));

    private Path folder;
    private CacheRuns original;
    private String answer;

    @BeforeAll
    void runTheOriginal(@TempDir Path temporary) throws Exception {
        SmallClassPath.keepOnlyTheClient(); // each run digests the class path
        folder = temporary;
        try (InputStream in = StaleResultTest.class.getResourceAsStream(PROGRAM)) {
            files.put(PROGRAM, new String(in.readAllBytes(), StandardCharsets.UTF_8));
        }
        original = new CacheRuns(folder);
        Run<String> first = original.run(() -> runWith());
        answer = first.value();
        assertThat(first.printed()).isEqualToIgnoringNewLines("[heights] 0 results reused, 5 computed");
    }

    private void compile(String source, Path target) {
        String classPath = System.getProperty("java.class.path") + File.pathSeparator + folder.resolve("library");
        var errors = new ByteArrayOutputStream();
        int exitCode = ToolProvider.getSystemJavaCompiler()
                .run(
                        null,
                        errors,
                        errors,
                        "-g",
                        "-parameters",
                        "-proc:none",
                        "-cp",
                        classPath,
                        "-d",
                        target.toString(),
                        folder.resolve(source).toString());
        assertThat(exitCode).as(errors.toString(StandardCharsets.UTF_8)).isZero();
    }

    /** Builds and runs the program, and returns its answer. The arguments are pairs of a text and its replacement. */
    private String runWith(String... edits) throws Exception {
        TreeDeleter.tryDelete(folder.resolve("classes"));
        for (Map.Entry<String, String> file : files.entrySet()) {
            String text = file.getValue();
            for (int i = 0; i < edits.length; i += 2) {
                text = text.replace(edits[i], edits[i + 1]);
            }
            Files.createDirectories(folder.resolve(file.getKey()).getParent());
            Files.setLastModifiedTime(Files.writeString(folder.resolve(file.getKey()), text), FileTime.fromMillis(0));
        }
        compile(LIBRARY, folder.resolve("library"));
        compile(PROGRAM, folder.resolve("classes"));
        Path jar = folder.resolve("library.jar");
        Files.deleteIfExists(jar);
        try (var out = new ZipOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new ZipEntry("com/library/Library.class"));
            Files.copy(folder.resolve("library/com/library/Library.class"), out);
        }
        Locale locale = Locale.getDefault();
        TimeZone zone = TimeZone.getDefault();
        try (var loader = new URLClassLoader(
                new URL[] {
                    folder.resolve("classes").toUri().toURL(), jar.toUri().toURL()
                },
                getClass().getClassLoader())) {
            loader.loadClass("Heights").getMethod("main", String[].class).invoke(null, (Object)
                    new String[] {folder.toString()});
        } finally {
            Locale.setDefault(locale);
            TimeZone.setDefault(zone);
            System.clearProperty("heights.offset");
            System.clearProperty("heights.other");
        }
        return Files.readString(folder.resolve("answer"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            = 301              | = 302              | Heights.ofCode
            402                | 403                | the static field Heights.TABLE
            451                | 452                | Heights.<clinit>
            (501               | (502               | Heights$Unit.<clinit>
            (601               | (602               | the class Heights$Marked
            return 701         | return 702         | Heights$Plugin.value
            Heights$First #    | Heights$Second#    | the resource META-INF/services/Heights$Plugin
            return 901         | return 902         | Heights$Reflected.value
            1001               | 1002               | Heights$Base.twice
            extends Base {}    | extends Base { int twice(int n) { return 0; } } | Heights$Derived.twice
            1101               | 1102               | the static field Heights$Point.origin
            x + origin         | x - origin         | Heights$Point.shifted
            1201               | 1202               | Heights.outer
            1301               | 1302               | Heights.inner
            1401               | 1402               | the static field Heights.scale
            1501               | 1502               | the system property heights.offset
            setProperty("heights.offset" | setProperty("heights.other" | the system property heights.other
            Asia/Tokyo         | Asia/Seoul         | the default time zone
            Locale.ITALY       | Locale.JAPAN       | the default locale
            1601               | 1602               | `shift` of a lambda in Heights.main
            1701               | 1702               | `limits` of a lambda in Heights.main
            1801               | 1802               | `random` of a lambda in Heights.main
            1901               | 1902               | `broadcast` of a lambda in Heights.main
            2001               | 2002               | a lambda in Heights.main
            2101               | 2102               | their values are new
            2201               | 2202               | a lambda in Heights.main
            2301               | 2302               | a lambda in Heights.main
            2401               | 2402               | Heights$1.call
            2501               | 2502               | the library library.jar
            2601               | 2602               | the resource words.txt
            2701               | 2702               | path.txt
            2801               | 2802               | the GridFile file.txt
            2901               | 2902               | the input input
            """)
    void editThatChangesTheAnswer_causesARerunThatNamesIt(String before, String after, String cause) throws Exception {
        Run<String> edited = original.copy().run(() -> runWith(before, after));

        assertThat(edited.value()).isNotEqualTo(answer);
        assertThat(edited.printed().lines().reduce((first, last) -> last).orElseThrow())
                .contains(cause);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            import com.library.Library; | import com.library.Library;LINE// A comment.LINE
            shift                       | offset
            nested                      | operator
            (int n) {LINE        return inner(n) | (int count) {LINE        return inner(count)
            // START                    | report("Starting in " + folder);
            // START                    | Runnable first = () -> report("Starting"); GridCallable<Integer> other = () -> 1;
            (text);                     | (text + ".");
            """)
    void editThatChangesNoTask_rerunsNothing(String before, String after) throws Exception {
        assertThat(files.get(PROGRAM)).contains(before.replace("LINE", "\n"));

        Run<String> edited = original.copy()
                .run(() -> runWith(before.replace("LINE", "\n"), after.replace("LINE", "\n"), "offseted", "shifted"));

        assertThat(edited.value()).isEqualTo(answer);
        assertThat(edited.printed()).isEqualToIgnoringNewLines("[heights] 5 results reused, 0 computed");
    }

    @Test
    void privateMethod_thatReflectionFindsByAComputedName_counts() throws Exception {
        String[] reflecting = {
            "outer(1)", "Heights.class.getDeclaredMethod(\"OUTER\".toLowerCase(), int.class).invoke(null, 1)"
        };
        CacheRuns runs = original.copy();
        runs.run(() -> runWith(reflecting));

        assertThat(runs.run(() -> runWith(reflecting[0], reflecting[1], "1201", "1202"))
                        .value())
                .isNotEqualTo(answer);
    }

    @Test
    void fileThatALibraryOpens_countsIfAConstantNamesIt() throws Exception {
        String parsing = "javax.xml.parsers.DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(\""
                + folder.resolve("c.xml") + "\").getDocumentElement().getTagName()";
        CacheRuns runs = original.copy();
        Files.writeString(folder.resolve("c.xml"), "<old/>");
        runs.run(() -> runWith("outer(1)", parsing));
        Files.writeString(folder.resolve("c.xml"), "<new/>");

        assertThat(runs.run(() -> runWith("outer(1)", parsing)).value()).contains("new");
    }

    @Test
    void accept_ofCodeThatNeverReachedAMapping_adoptsNothingOlder() throws Exception {
        CacheRuns runs = original.copy();
        String lastLambda = "answer.add(pool.map(Stream.of(1, 2)";
        runs.run(() -> runWith("2301", "2302", lastLambda, "if (args.length > 0) return; " + lastLambda));

        Run<String> accepted = runs.run(() -> acceptAndRunWith("2301", "2302", "1201", "1202"));

        assertThat(accepted.value()).contains("4607");
    }

    private String acceptAndRunWith(String... edits) throws Exception {
        CacheFolder.named("heights").accept();
        return runWith(edits);
    }

    @Test
    void accept_keepsTheResultsOfThePreviousCode_butNotOfOtherValuesOrLaterEdits() throws Exception {
        CacheRuns runs = original.copy();

        Run<String> accepted = runs.run(() -> acceptAndRunWith("1201", "1202", "2201", "2202", "1801", "1802"));

        assertThat(accepted.printed()).contains("Accepting", "4 results reused, 1 computed");
        assertThat(runs.run(() -> runWith("1201", "1202", "2201", "2202")).value())
                .isEqualTo(answer);
        assertThat(runs.run(() -> runWith("1201", "1203", "2201", "2202")).value())
                .isNotEqualTo(answer);
    }

    @Test
    void accept_afterAnEditedLambdaHasMoved_doesNotGuess() throws Exception {
        Run<String> edited = original.copy()
                .run(() -> acceptAndRunWith("2201", "2202", "// START", "GridCallable<Integer> other = () -> 1;"));

        assertThat(edited.value()).contains("2202");
    }
}
