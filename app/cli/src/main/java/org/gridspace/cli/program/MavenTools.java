package org.gridspace.cli.program;

import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.gridspace.cli.outcome.CommandFailedException;
import org.gridspace.cli.outcome.ExitCode;

/**
 * Installs and resolves Maven artifacts on behalf of commands. Maven's libraries are not on the commands' class path,
 * so this class calls them through another class loader.
 */
public final class MavenTools {
    private static final String PACKAGE = MavenTools.class.getPackageName() + ".maven.";

    private MavenTools() {}

    /**
     * Installs files into the user's local repository, as {@code mvn install} does, and returns the repository's
     * directory. If it is not writable, the command fails with exit code 1.
     *
     * @param files the files by their coordinates, {@code group:artifact:extension:version}
     */
    public static Path install(Map<String, Path> files) {
        try {
            return call("MavenInstaller", files);
        } catch (UncheckedIOException e) {
            throw new CommandFailedException(ExitCode.FAILED, String.valueOf(e.getMessage()), e);
        }
    }

    /**
     * Returns the jars of the libraries and their transitive dependencies, in class path order.
     *
     * @param coordinates the libraries, each as {@code group:artifact:extension[:classifier]:version}
     * @throws IllegalArgumentException if a library does not exist; the message names it
     * @throws UncheckedIOException if a download fails; the message names the artifact
     */
    public static List<Path> libraries(List<String> coordinates) {
        return call("MavenLibraries", coordinates);
    }

    private static <A, R> R call(String name, A argument) {
        Function<A, R> tool = tool(name);
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(tool.getClass().getClassLoader()); // Maven finds its components through it
        try {
            return tool.apply(argument);
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    @SuppressWarnings("unchecked") // the classes in that package implement Function
    private static <A, R> Function<A, R> tool(String name) {
        try {
            return (Function<A, R>) ToolClassLoader.open()
                    .loadClass(PACKAGE + name)
                    .getConstructor()
                    .newInstance();
        } catch (ClassNotFoundException
                | NoSuchMethodException
                | InstantiationException
                | IllegalAccessException
                | InvocationTargetException e) {
            throw new IllegalStateException(e);
        }
    }
}
