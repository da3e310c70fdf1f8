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
import org.gridspace.console.outcome.CommandFailed;
import org.gridspace.console.outcome.ExitCode;
import org.gridspace.examples.Example;

/** A program of the user's, ready to run once in this process. */
public final class Program implements AutoCloseable {
    private final ProgramLoader loader;
    private final MainMethod main;
    private final PrintWriter errors;

    private Program(ProgramLoader loader, MainMethod main, PrintWriter errors) {
        this.loader = loader;
        this.main = main;
        this.errors = errors;
    }

    /**
     * Opens a jar with a main class, or compiles a source file, which may name its libraries. What is wrong with it ends the command with 2; so does a library that there isn't, and
     * with 4 one that is out of reach.
     *
     * @param errors where a compiler's messages go, and word of what a program waits for at its end
     */
    public static Program open(Path file, PrintWriter errors) throws IOException {
        if (!Files.isRegularFile(file)) {
            throw new CommandFailed(ExitCode.USAGE, "no such file: " + file);
        }
        return file.toString().endsWith(".java")
                ? compiled(SourceFile.read(file), new SourceCompiler(SourceCompiler.find(), errors), errors)
                : ofJar(ProgramJar.open(file), errors);
    }

    /** As {@link #open}, with that compiler. */
    static Program compiled(SourceFile source, SourceCompiler compiler, PrintWriter errors) {
        List<Path> libraries = Libraries.of(source);
        String classPath = libraries.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator))
                + File.pathSeparator
                + System.getProperty("java.class.path");
        SourceCompiler.Compiled compiled = compiler.compile(source, classPath);
        List<URL> places = new ArrayList<>(List.of(compiled.classes().place()));
        places.addAll(List.of(Places.urls(libraries)));
        String examples = Example.class.getPackageName();
        if (compiled.types().stream().anyMatch(type -> type.startsWith(examples))) {
            places.add(
                    placeOf(Example.class)); // what the copy of an example uses of its package has to be loaded with it
        }
        return of(source.file(), places, compiled.types(), errors);
    }

    private static URL placeOf(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation();
    }

    private static Program ofJar(ProgramJar jar, PrintWriter errors) {
        return of(jar.file(), jar.places(), List.of(jar.mainClass()), errors);
    }

    private static Program of(Path file, List<URL> places, List<String> classes, PrintWriter errors) {
        var loader = new ProgramLoader(places.toArray(URL[]::new));
        return new Program(loader, MainMethod.find(file, loader, classes), errors);
    }

    /** Runs it until its main method and the threads that it started have ended; the exit code is 0 if main did so without an exception. */
    public int run(List<String> args) throws InterruptedException {
        return new MainThread(main, loader, errors).run(args);
    }

    @Override
    public void close() throws IOException {
        loader.close();
    }
}
