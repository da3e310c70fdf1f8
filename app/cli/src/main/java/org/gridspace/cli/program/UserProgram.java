package org.gridspace.cli.program;

import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import org.gridspace.cli.outcome.CommandFailedException;
import org.gridspace.cli.outcome.ExitCode;
import org.gridspace.examples.Example;

/** Loads a user's program from a jar or source file and runs it once in this process. */
public final class UserProgram implements AutoCloseable {
    private final ProgramClassLoader loader;
    private final MainMethod main;
    private final PrintWriter errors;

    private UserProgram(ProgramClassLoader loader, MainMethod main, PrintWriter errors) {
        this.loader = loader;
        this.main = main;
        this.errors = errors;
    }

    /**
     * Opens a jar with a main class, or compiles a source file unless it is unchanged. The file may declare dependencies. An invalid program or a
     * nonexistent dependency fails the command with exit code 2; an unreachable repository fails it with exit code 4.
     *
     * @param errors receives compiler messages and notices about threads that keep the program running
     */
    public static UserProgram open(Path file, PrintWriter errors) throws IOException {
        if (!Files.isRegularFile(file)) {
            throw new CommandFailedException(ExitCode.USAGE, "no such file: " + file + "; check the path");
        }
        return file.toString().endsWith(".java")
                ? compiled(SourceFile.read(file), SourceCompiler::find, CompileCache.ofThisUser(), errors)
                : ofJar(ProgramJar.open(file), errors);
    }

    /** Returns the class path of a program that is opened as by {@link #open}. */
    public static List<URL> classPathOf(Path file, PrintWriter errors) throws IOException {
        try (UserProgram program = open(file, errors)) {
            return List.of(program.loader.getURLs());
        }
    }

    /** Like {@link #open}, but for a source file and with the given compiler and cache. */
    static UserProgram compiled(
            SourceFile source, Supplier<JavaCompiler> compiler, CompileCache cache, PrintWriter errors)
            throws IOException {
        List<Path> libraries = SourceDependencies.of(source);
        String classPath =
                libraries.stream().map(jar -> jar + File.pathSeparator).collect(Collectors.joining())
                        + System.getProperty("java.class.path");
        SourceCompiler.Compiled compiled = cache.get(
                source,
                libraries,
                neighbours -> new SourceCompiler(compiler.get(), errors).compile(source, neighbours, classPath));
        if (compiled.needsLaterJava()) {
            int running = Runtime.version().feature();
            errors.println("gridspace run: " + source.file() + " needs more than Java " + source.release()
                    + ", so its tasks need workers with Java " + running + ". To set the version, add a line"
                    + " such as //JAVA " + running + "+");
            errors.flush();
        }
        List<URL> places = new ArrayList<>(List.of(compiled.classes().baseUrl()));
        places.addAll(List.of(ClassPathUrls.urls(libraries)));
        String examples = Example.class.getPackageName();
        if (compiled.types().stream().anyMatch(type -> type.startsWith(examples))) {
            places.add(codeLocationOf(Example.class)); // a copied example needs its package in the same loader
        }
        return of(source.file(), places, compiled.types(), errors);
    }

    private static URL codeLocationOf(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation();
    }

    private static UserProgram ofJar(ProgramJar jar, PrintWriter errors) {
        return of(jar.file(), jar.classPath(), List.of(jar.mainClass()), errors);
    }

    private static UserProgram of(Path file, List<URL> places, List<String> classes, PrintWriter errors) {
        var loader = new ProgramClassLoader(places.toArray(URL[]::new));
        return new UserProgram(loader, MainMethod.find(file, loader, classes), errors);
    }

    /** Returns whether the program brings its own copy of Log4j, or a configuration for it. */
    public boolean hasOwnLog4j() {
        Stream<String> configurations = Stream.of("xml", "properties", "json", "jsn", "yaml", "yml")
                .flatMap(type -> Stream.of("log4j2." + type, "log4j2-test." + type));
        return Stream.concat(Stream.of("org/apache/logging/log4j/LogManager.class"), configurations)
                .anyMatch(name -> loader.findResource(name) != null);
    }

    /**
     * Runs the program until its main method and its non-daemon threads have finished. Returns exit code 0 if the main
     * method did not throw.
     */
    public int run(List<String> args) throws InterruptedException {
        return new ProgramMainThread(main, loader, errors).run(args);
    }

    @Override
    public void close() throws IOException {
        loader.close();
    }
}
