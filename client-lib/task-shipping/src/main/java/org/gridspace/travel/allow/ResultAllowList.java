package org.gridspace.travel.allow;

import java.io.InvalidClassException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.gridspace.codec.DeclaredChanges;
import org.gridspace.graph.AllowedClasses;
import org.gridspace.graph.ClassLayout;
import org.gridspace.graph.ReadHooks;
import org.gridspace.graph.SkippedHooks;
import org.jspecify.annotations.Nullable;

/**
 * The classes that untrusted workers may send to a job: JDK values and collections, the program's classes, the library
 * classes of a {@link ResultTypeClosure}, exceptions, and the classes that the job accepts by name. It is also the
 * callback for shared state from a trusted writer. Both kinds of readers refuse to drop a stored field. Thread-safe.
 */
public final class ResultAllowList implements AllowedClasses, ReadHooks {
    private final DeserializationHookPolicy hooks;
    private final Set<String> named;
    private final ClassLoader loader;
    private final ResultTypeClosure closure; // guarded by this
    private final Set<Class<?>> allowed = ConcurrentHashMap.newKeySet();
    private final SkippedHooks skipped;

    /**
     * Creates the list of one job.
     *
     * @param named the binary names of the classes that the tasks' code names; a thread-safe set that may grow
     * @param loader the loader of the program
     */
    public ResultAllowList(DeserializationHookPolicy hooks, Set<String> named, ClassLoader loader) {
        this.hooks = hooks;
        this.named = named;
        this.loader = loader;
        this.skipped = new SkippedHooks(hooks);
        this.closure = new ResultTypeClosure(named, loader);
    }

    /** Returns whether the class is part of Gridspace or Jini, whose objects are allowed only if they are listed. */
    static boolean isInfrastructure(Class<?> type) {
        String name = type.getName();
        return name.startsWith("org.gridspace.")
                || name.startsWith("net.jini.")
                || name.startsWith("com.sun.jini.")
                || name.startsWith("org.apache.river.");
    }

    @Override
    public ClassLoader loader() {
        return loader;
    }

    @Override
    public boolean allowsInstances(Class<?> type) {
        if (allowed.contains(type)) {
            return true;
        }
        boolean isAllowed =
                ClassLayout.isJdk(type) ? JdkResultClasses.allowsInstances(type) || isAccepted(type) : admit(type);
        if (isAllowed) {
            skipped.onUntrustedClass(type);
            allowed.add(type);
        }
        return isAllowed;
    }

    /** Returns the classes that have arrived in this process without their deserialization methods. */
    public SkippedHooks skippedHooks() {
        return skipped;
    }

    @Override
    public void onUntrustedClass(Class<?> type) {
        skipped.onUntrustedClass(type);
    }

    @Override
    public List<String> localNames(Class<?> type, List<String> stored, List<String> local)
            throws InvalidClassException {
        return DeclaredChanges.localNames(type, stored, local);
    }

    private synchronized boolean admit(Class<?> type) {
        if (hooks.test(type)) {
            closure.add(type);
            return true;
        } else if (isInfrastructure(type)) {
            return false;
        }
        boolean isException = Throwable.class.isAssignableFrom(type);
        if ((isException || type.isEnum()) && closure.hasJarOf(type)) {
            closure.add(type);
        }
        // The code need not name the library that throws an exception, such as a database driver.
        return closure.contains(type) || isException;
    }

    @Override
    public boolean allowsLiteral(Class<?> type) {
        return ClassLayout.isJdk(type)
                || type.isInterface()
                || allowed.contains(type)
                || hooks.test(type)
                || isInKnownJar(type);
    }

    private synchronized boolean isInKnownJar(Class<?> type) {
        return Throwable.class.isAssignableFrom(type) || !isInfrastructure(type) && closure.hasJarOf(type);
    }

    @Override
    public boolean allowsHooks(Class<?> type) {
        return hooks.test(type);
    }

    @Override
    public boolean isAccepted(Class<?> type) {
        return hooks.isAccepted(type);
    }

    /** Returns whether the tasks' code names the class itself. */
    boolean isNamed(Class<?> type) {
        return !isInfrastructure(type) && named.contains(type.getName());
    }

    @Override
    public @Nullable String findLambda(
            Class<?> home, Class<?> functionalInterface, Class<?> owner, String method, int captured) {
        return allowsLambdas(home, functionalInterface)
                ? BytecodeInspector.findLambda(home, functionalInterface, owner, method, captured)
                : null;
    }

    /** The program's own lambdas are refused, because they may do anything with the arguments that a worker chooses. */
    private synchronized boolean allowsLambdas(Class<?> home, Class<?> functionalInterface) {
        if (isAccepted(home)) {
            return true;
        } else if (ClassLayout.isJdk(home)) {
            return JdkResultClasses.allowsLambdas(home);
        }
        return !hooks.test(home) && !isInfrastructure(home) && closure.containsLambda(home, functionalInterface);
    }

    @Override
    public @Nullable Set<String> comparedFields(Class<?> type) {
        return BytecodeInspector.comparedFields(type);
    }

    @Override
    public boolean isAssignedOnlyByConstructors(Field field) {
        return Modifier.isPrivate(field.getModifiers())
                && !BytecodeInspector.mayAssign(field.getDeclaringClass(), field.getName());
    }
}
