package org.gridspace.parity;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.gridspace.cli.program.maven.MavenLibraries;

/** A JVM language other than Java, with a test program that is written in it. */
enum Language {
    CLOJURE(
            "Clojure",
            "org.clojure:clojure:1.12.3",
            "in_clojure.clj",
            "vars, dynamic bindings, protocols, records and multimethods, compiled and from source") {
        @Override
        Program compiled() throws IOException, InterruptedException {
            List<Path> path = libraries(runtime());
            path.addAll(List.of(SOURCES, classes()));
            compile(path, "-Dclojure.compile.path=" + classes(), "clojure.lang.Compile", "in-clojure");
            return program(classes(), "clojure.main", "-m", "in-clojure");
        }

        @Override
        Program fromSource() throws IOException {
            return program(empty(), "clojure.main", "-i", source(), "-e", "(in-clojure/-main)");
        }
    },
    GROOVY(
            "Groovy",
            "org.apache.groovy:groovy:5.0.2",
            "InGroovy.groovy",
            "static properties, script bindings and dynamic calls, compiled and from source") {
        @Override
        Program compiled() throws IOException, InterruptedException {
            String compiler = "org.codehaus.groovy.tools.FileSystemCompiler";
            compile(libraries(runtime()), compiler, "-d", classes().toString(), source());
            return program(classes(), "InGroovy");
        }

        @Override
        Program fromSource() throws IOException {
            return program(empty(), "groovy.ui.GroovyMain", source());
        }
    },
    KOTLIN(
            "Kotlin",
            "org.jetbrains.kotlin:kotlin-stdlib:2.4.21",
            "InKotlin.kt",
            "objects, companion objects, top-level variables and `by lazy`") {
        @Override
        Program compiled() throws IOException, InterruptedException {
            compile(
                    libraries("org.jetbrains.kotlin:kotlin-compiler-embeddable:" + version()),
                    "org.jetbrains.kotlin.cli.jvm.K2JVMCompiler",
                    "-no-stdlib",
                    "-no-reflect",
                    "-jvm-target",
                    "25",
                    "-cp",
                    compileClassPath(),
                    "-d",
                    classes().toString(),
                    source());
            return program(classes(), "InKotlinKt");
        }
    },
    SCALA(
            "Scala",
            "org.scala-lang:scala3-library_3:3.3.4",
            "InScala.scala",
            "objects, case objects, enums, givens and lazy values") {
        @Override
        Program compiled() throws IOException, InterruptedException {
            compile(
                    libraries("org.scala-lang:scala3-compiler_3:" + version()),
                    "dotty.tools.dotc.Main",
                    "-classpath",
                    compileClassPath(),
                    "-d",
                    classes().toString(),
                    source());
            return program(classes(), "InScala");
        }
    };

    static final Path SOURCES = Path.of("src", "test", "languages");
    private static final Path OUTPUT = Path.of("target", "languages");

    private final String title;
    private final String runtime;
    private final String file;
    private final String use;

    /**
     * @param runtime the Maven coordinates of the language's library
     * @param use the features that the program uses
     */
    Language(String title, String runtime, String file, String use) {
        this.title = title;
        this.runtime = runtime;
        this.file = file;
        this.use = use;
    }

    /** Returns the program as class files. */
    abstract Program compiled() throws IOException, InterruptedException;

    /** Returns the program as a script, whose classes exist only in memory. */
    Program fromSource() throws IOException {
        throw new UnsupportedOperationException(title + " programs are always compiled");
    }

    String title() {
        return title;
    }

    String use() {
        return use;
    }

    String version() {
        return runtime.substring(runtime.lastIndexOf(':') + 1);
    }

    String runtime() {
        return runtime;
    }

    String source() {
        return SOURCES.resolve(file).toString();
    }

    Path classes() throws IOException {
        return Files.createDirectories(OUTPUT.resolve(title));
    }

    static Path empty() throws IOException {
        return Files.createDirectories(OUTPUT.resolve("empty"));
    }

    /** Returns the jars of a library, and the class {@code Pool}. */
    static List<Path> libraries(String coordinates) {
        var path = new ArrayList<>(new MavenLibraries().apply(List.of(coordinates)));
        path.add(Path.of("target", "test-classes"));
        return path;
    }

    String compileClassPath() throws IOException {
        List<Path> path = libraries(runtime);
        path.addAll(Program.gridspace());
        return Program.joined(path);
    }

    /** Runs a compiler, unless it has already compiled the present source. Some compilers take many seconds. */
    void compile(List<Path> path, String... command) throws IOException, InterruptedException {
        Path stamp = OUTPUT.resolve(file + ".compiled");
        String input = runtime + Files.readString(SOURCES.resolve(file));
        if (!Files.exists(stamp) || !Files.readString(stamp).equals(input)) {
            Program.on(path, OUTPUT.resolve(title + ".log"), command).runToEnd();
            Files.writeString(stamp, input);
        }
    }

    Program program(Path classes, String... command) throws IOException {
        List<Path> path = libraries(runtime);
        path.add(0, classes);
        return Program.on(path, OUTPUT.resolve(title + ".log"), command);
    }
}
