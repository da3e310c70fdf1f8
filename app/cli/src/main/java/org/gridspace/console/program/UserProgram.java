package org.gridspace.console.program;

import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.gridspace.console.outcome.CommandFailedException;
import org.gridspace.console.outcome.ExitCode;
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
     * Opens a jar with a main class, or compiles a source file, which may declare dependencies. An invalid program or a
     * nonexistent dependency fails the command with exit code 2; an unreachable repository fails it with exit code 4.
     *
     * @param errors receives compiler messages and notices about threads that keep the program running
     */
    public static UserProgram open(Path file, PrintWriter errors) throws IOException {
        if (!Files.isRegularFile(file)) {
            throw new CommandFailedException(ExitCode.USAGE, "no such file: " + file);
        }
        return file.toString().endsWith(".java")
                ? compiled(SourceFile.read(file), new SourceCompiler(SourceCompiler.find(), errors), errors)
                : ofJar(ProgramJar.open(file), errors);
    }

    /** Returns the class path of a program that is opened as by {@link #open}. */
    public static List<URL> classPathOf(Path file, PrintWriter errors) throws IOException {
        try (UserProgram program = open(file, errors)) {
            return List.of(program.loader.getURLs());
        }
    }

    /** Like {@link #open}, but for a source file and with the given compiler. */
    static UserProgram compiled(SourceFile source, SourceCompiler compiler, PrintWriter errors) {
        List<Path> libraries = SourceDependencies.of(source);
        String classPath = libraries.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator))
                + File.pathSeparator
                + System.getProperty("java.class.path");
        SourceCompiler.Compiled compiled = compiler.compile(source, classPath);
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
