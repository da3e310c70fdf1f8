package org.gridspace.console.program;

import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.gridspace.console.outcome.CommandFailed;
import org.gridspace.console.outcome.ExitCode;

/** What Maven's own libraries do for commands, which don't have them on their class path. Static functions. */
public final class MavenTools {
    private static final String PACKAGE = MavenTools.class.getPackageName() + ".maven.";

    private MavenTools() {}

    /**
     * Puts files into the user's local repository, as {@code mvn install} does; returns where that is. If it can't be written, the command ends with 1.
     *
     * @param files by their coordinates, {@code group:artifact:extension:version}
     */
    public static Path install(Map<String, Path> files) {
        try {
            return call("MavenInstaller", files);
        } catch (UncheckedIOException e) {
            throw new CommandFailed(ExitCode.FAILED, String.valueOf(e.getMessage()), e);
        }
    }

    /**
     * The jars of libraries, and of what these need, in the order of a class path.
     *
     * @param coordinates {@code group:artifact:extension[:classifier]:version} each
     * @throws IllegalArgumentException if there is no such library; the message names it
     * @throws UncheckedIOException if a repository doesn't answer as it should; the message names what was wanted of it
     */
    static List<Path> libraries(List<String> coordinates) {
        return call("MavenLibraries", coordinates);
    }

    private static <A, R> R call(String name, A argument) {
        Function<A, R> tool = tool(name);
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(tool.getClass().getClassLoader()); // by which Maven's parts find each other
        try {
            return tool.apply(argument);
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    @SuppressWarnings("unchecked") // the classes of that package say so
    private static <A, R> Function<A, R> tool(String name) {
        try {
            return (Function<A, R>)
                    ToolLoader.open().loadClass(PACKAGE + name).getConstructor().newInstance();
        } catch (ClassNotFoundException
                | NoSuchMethodException
                | InstantiationException
                | IllegalAccessException
                | InvocationTargetException e) {
            throw new IllegalStateException(e);
        }
    }
}
