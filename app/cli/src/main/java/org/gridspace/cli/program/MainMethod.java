package org.gridspace.cli.program;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.gridspace.cli.outcome.CommandFailedException;
import org.gridspace.cli.outcome.ExitCode;
import org.jspecify.annotations.Nullable;

/** Finds and invokes the main method of a user's program. Immutable. */
final class MainMethod {

    private static final String NO_MAIN_MESSAGE =
            " has no public static main(String[]); add one, or run the file that has it";

    private final Class<?> type;
    private final Method method;

    private MainMethod(Class<?> type, Method method) {
        this.type = type;
        this.method = method;
    }

    /**
     * Returns the main method of the first class that has one. If no class has one, the command fails with exit code 2.
     */
    static MainMethod find(Path file, ClassLoader loader, List<String> classes) {
        for (String name : classes) {
            MainMethod main = find(file, loader, name);
            if (main != null) {
                return main;
            }
        }
        throw new CommandFailedException(
                ExitCode.USAGE,
                file + ": "
                        + (classes.isEmpty()
                                ? "the file contains no class; add one with a main method"
                                : String.join(", ", classes) + NO_MAIN_MESSAGE));
    }

    private static @Nullable MainMethod find(Path file, ClassLoader loader, String name) {
        try {
            Class<?> type = loader.loadClass(name);
            Method method = select(type);
            return method == null ? null : new MainMethod(type, method);
        } catch (UnsupportedClassVersionError e) {
            throw new CommandFailedException(
                    ExitCode.USAGE,
                    file + ": " + name + " was compiled for a newer Java version than "
                            + Runtime.version().feature() + "; set JAVA_HOME to a newer version",
                    e);
        } catch (NoClassDefFoundError e) {
            throw new CommandFailedException(
                    ExitCode.USAGE,
                    file + ": " + name + " needs the class "
                            + String.valueOf(e.getMessage()).replace('/', '.')
                            + ", which was not found; add its library to the jar, or to a //DEPS line of the source file",
                    e);
        } catch (LinkageError e) {
            throw new CommandFailedException(
                    ExitCode.USAGE, file + ": cannot load " + name + ": " + e.getMessage() + "; build it again", e);
        } catch (ClassNotFoundException e) {
            return null;
        }
    }

    /** Returns the method that {@code java} would call, or null if there is none. */
    static @Nullable Method select(Class<?> type) {
        List<Method> all = new ArrayList<>();
        for (Class<?> each = type; each != null; each = each.getSuperclass()) {
            all.addAll(List.of(each.getDeclaredMethods()));
        }
        all.addAll(List.of(type.getMethods()));
        return all.stream()
                .filter(method -> method.getName().equals("main") && method.getReturnType() == void.class)
                .filter(method -> Arrays.equals(method.getParameterTypes(), new Class<?>[] {String[].class})
                        || method.getParameterCount() == 0)
                .filter(method -> Modifier.isStatic(method.getModifiers()) || constructor(type) != null)
                .filter(method -> !Modifier.isPrivate(method.getModifiers()))
                .max(Comparator.comparingInt(Method::getParameterCount)) // of equals, the first
                .orElse(null);
    }

    private static @Nullable Constructor<?> constructor(Class<?> type) {
        return Arrays.stream(type.getDeclaredConstructors())
                .filter(each -> each.getParameterCount() == 0 && !Modifier.isPrivate(each.getModifiers()))
                .filter(each -> !Modifier.isAbstract(type.getModifiers()))
                .findFirst()
                .orElse(null);
    }

    /** Invokes the main method. An exception is rethrown without the launcher's stack frames. */
    void call(List<String> args) throws Throwable {
        try {
            Object program = null;
            if (!Modifier.isStatic(method.getModifiers())) {
                Constructor<?> constructor = Objects.requireNonNull(constructor(type));
                constructor.trySetAccessible();
                program = constructor.newInstance();
            } else if (method.getDeclaringClass() != type) {
                Class.forName(type.getName(), true, type.getClassLoader()); // an inherited method would not do this
            }
            method.trySetAccessible();
            method.invoke(
                    program,
                    method.getParameterCount() == 0 ? new Object[0] : new Object[] {args.toArray(String[]::new)});
        } catch (InvocationTargetException e) {
            throw StackTraceTrimmer.of(e.getTargetException(), method);
        }
    }
}
