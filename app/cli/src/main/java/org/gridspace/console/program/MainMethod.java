package org.gridspace.console.program;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.util.List;
import org.gridspace.console.outcome.CommandFailed;
import org.gridspace.console.outcome.ExitCode;
import org.jspecify.annotations.Nullable;

/** Where a program begins. Immutable. */
final class MainMethod {
    private static final String WANTED = " has no public static main(String[])";

    private final Method method;

    private MainMethod(Method method) {
        this.method = method;
    }

    /** The main method of the first class that has one; none ends the command with 2. */
    static MainMethod find(Path file, ClassLoader loader, List<String> classes) {
        for (String name : classes) {
            Method method = find(file, loader, name);
            if (method != null) {
                method.trySetAccessible();
                return new MainMethod(method);
            }
        }
        throw new CommandFailed(
                ExitCode.USAGE,
                file + ": " + (classes.isEmpty() ? "there is no class in it" : String.join(", ", classes) + WANTED));
    }

    private static @Nullable Method find(Path file, ClassLoader loader, String name) {
        try {
            Method method = loader.loadClass(name).getMethod("main", String[].class);
            return Modifier.isStatic(method.getModifiers()) && method.getReturnType() == void.class ? method : null;
        } catch (UnsupportedClassVersionError e) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    file + ": " + name + " is for a later Java than this, which is "
                            + Runtime.version().feature() + ": set JAVA_HOME to a later one",
                    e);
        } catch (NoClassDefFoundError e) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    file + ": " + name + " needs "
                            + String.valueOf(e.getMessage()).replace('/', '.') + ", which isn't there",
                    e);
        } catch (LinkageError e) {
            throw new CommandFailed(ExitCode.USAGE, file + ": " + name + " can't be loaded: " + e.getMessage(), e);
        } catch (ClassNotFoundException | NoSuchMethodException e) {
            return null;
        }
    }

    /** Calls it; what it throws comes with the program's own part of the stack trace. */
    void call(List<String> args) throws Throwable {
        try {
            method.invoke(null, (Object) args.toArray(String[]::new));
        } catch (InvocationTargetException e) {
            throw OwnTrace.of(e.getTargetException(), method);
        }
    }
}
