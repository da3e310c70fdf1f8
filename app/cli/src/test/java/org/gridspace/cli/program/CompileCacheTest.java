package org.gridspace.cli.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import org.gridspace.cache.KeptFolders;
import org.gridspace.cli.outcome.CommandFailedException;
import org.gridspace.cli.program.SourceCompiler.Compiled;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class CompileCacheTest {
    private JavaCompiler compiler = SourceCompiler.find();
    private List<Path> libraries = List.of();
    private Runnable afterCompiling = () -> {};
    private CompileCache cache;
    private int compilations;

    @TempDir
    Path folder;

    static Stream<JavaCompiler> compilers() {
        return UserProgramTest.compilers();
    }

    /** Nothing is kept while the class path is new, as it is right after a build. */
    @BeforeEach
    void awaitSettledClassPath() throws IOException {
        cache = new CompileCache(folder.resolve(".probe"), 1 << 20);
        write("Main.java", "class Main { class Inner {} } class Second {}");
        SourceFile source = SourceFile.read(folder.resolve("Main.java"));
        await().until(() -> {
            cache.get(source, List.of(), neighbours -> new Compiled(new CompiledClasses(), List.of(), false));
            return !KeptFolders.in(cache.folder()).isEmpty();
        });
        cache = new CompileCache(folder.resolve(".cache"), 1 << 20);
    }

    @Test
    void get_unchangedSource_returnsTheSameWithoutCompiling() throws IOException {
        Compiled first = get();
        Compiled second = get();

        assertThat(compilations).isOne();
        assertThat(second.types()).containsExactly("Main", "Second");
        assertThat(jarOf(second)).isEqualTo(jarOf(first));
    }

    @Test
    void get_sourceThatNeedsALaterJava_saysSoAgain() throws IOException {
        SourceFile source = SourceFile.read(folder.resolve("Main.java"));
        cache.get(source, List.of(), neighbours -> new Compiled(new CompiledClasses(), List.of(), true));

        assertThat(get().needsLaterJava()).isTrue();
    }

    @Test
    void get_sourceChangedWithTheSameSizeAndTime_compilesIt() throws IOException {
        get();
        write("Main.java", "class Main { class Inner {} } class Sekund {}");

        assertThat(get().types()).containsExactly("Main", "Sekund");
        assertThat(KeptFolders.in(cache.folder())).hasSize(1);
    }

    @ParameterizedTest
    @MethodSource("compilers")
    void get_neighborsChange_compilesOnlyForTheOneThatIsUsed(JavaCompiler used) throws IOException {
        compiler = used;
        write("Main.java", "class Main { int n = part.Car.N; }");
        write("part/Car.java", "package part; public class Car { public static final int N = 1; }");
        write("part/Unused.java", "package part; class Unused {}");
        byte[] first = jarOf(get());

        write("part/Unused.java", "broken");
        assertThat(jarOf(get())).isEqualTo(first);
        assertThat(compilations).isOne();

        write("part/Car.java", "package part; public class Car { public static final int N = 2; }");
        assertThat(jarOf(get())).isNotEqualTo(first);
    }

    @ParameterizedTest
    @MethodSource("compilers")
    void get_newNeighborHidesAnImportedClass_compilesIt(JavaCompiler used) throws IOException {
        compiler = used;
        write("Main.java", "import java.util.*; class Main { Car car; Random random; }");
        write("Car.java", "class Car {}");
        get();
        write("Random.java", "class Random {}");

        assertThat(get().classes().files()).containsKey("/Random.class");
    }

    @Test
    void get_neighborDeleted_fails() throws IOException {
        write("Main.java", "class Main { Car car; }");
        write("Car.java", "class Car {}");
        get();
        Files.delete(folder.resolve("Car.java"));

        assertThatThrownBy(this::get).isInstanceOf(CommandFailedException.class);
    }

    @Test
    void get_neighborChangesDuringTheCompilation_keepsNothing() throws IOException {
        write("Main.java", "class Main { Car car; }");
        write("Car.java", "class Car {}");
        afterCompiling = () -> folder.resolve("Car.java").toFile().delete();
        get();

        assertThat(KeptFolders.in(cache.folder())).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"library.jar", "named.jar", "missing.jar"})
    void get_libraryOrJarInItsManifestChanges_compilesAgain(String changed) throws IOException {
        libraries = List.of(jar("library.jar", "named.jar"));
        jar("named.jar", "missing.jar library.jar");
        get();
        get();
        assertThat(compilations).isOne();

        jar(changed, "");
        get();
        assertThat(compilations).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 10, 100})
    void get_truncatedEntry_isReplaced(int length) throws IOException {
        byte[] first = jarOf(get());
        Path entry = KeptFolders.in(cache.folder()).get(0).resolve("classes");
        Files.write(entry, Arrays.copyOf(Files.readAllBytes(entry), length));

        assertThat(jarOf(get())).isEqualTo(first);
        get();
        assertThat(compilations).isEqualTo(2);
    }

    @Test
    void get_folderThatOthersCanWrite_isNotUsed() throws IOException {
        get();
        Files.setPosixFilePermissions(cache.folder(), PosixFilePermissions.fromString("rwxrwxrwx"));
        get();

        assertThat(compilations).isEqualTo(2);
    }

    @Test
    void get_folderCannotBeCreated_compiles() throws IOException {
        write(".cache", "a file");

        assertThat(get().types()).containsExactly("Main", "Second");
    }

    @Test
    void get_cacheIsFull_staysWithinItsSize() throws IOException {
        get();
        long bytes = KeptFolders.usageOf(cache.folder()).bytes();
        cache = new CompileCache(cache.folder(), bytes);
        write("Other.java", "class Other {}");
        get("Other.java");

        assertThat(KeptFolders.in(cache.folder())).hasSize(1);
    }

    @Test
    void get_entryLargerThanTheCache_evictsNothing() throws IOException {
        get();
        cache = new CompileCache(
                cache.folder(), KeptFolders.usageOf(cache.folder()).bytes());
        write("Other.java", "class Other { class A {} class B {} class C {} class D {} }");
        get("Other.java");
        get();

        assertThat(compilations).isEqualTo(2);
    }

    private Compiled get() throws IOException {
        return get("Main.java");
    }

    private Compiled get(String name) throws IOException {
        SourceFile source = SourceFile.read(folder.resolve(name));
        return cache.get(source, libraries, neighbours -> {
            compilations++;
            Compiled compiled = new SourceCompiler(compiler, new PrintWriter(Writer.nullWriter()))
                    .compile(source, neighbours, folder.resolve("none").toString());
            afterCompiling.run();
            return compiled;
        });
    }

    private void write(String name, String text) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        Files.setLastModifiedTime(Files.writeString(file, text), FileTime.fromMillis(0));
    }

    private Path jar(String name, String classPath) throws IOException {
        var manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH, classPath);
        new JarOutputStream(Files.newOutputStream(folder.resolve(name)), manifest).close();
        return Files.setLastModifiedTime(folder.resolve(name), FileTime.fromMillis(0));
    }

    private static byte[] jarOf(Compiled compiled) throws IOException {
        try (InputStream in = compiled.classes().baseUrl().openStream()) {
            return in.readAllBytes();
        }
    }
}
