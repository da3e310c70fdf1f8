package org.gridspace.code;

import java.lang.System.Logger.Level;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.gridspace.task.SharedObject;
import org.gridspace.weaving.ClassLookup;
import org.gridspace.weaving.HalfWoven;
import org.gridspace.weaving.LambdaWeaver;
import org.gridspace.weaving.MemoryWeaver;
import org.objectweb.asm.ClassReader;

/** Weaves the classes that travel with a task, if there are shared objects among them. Says once what a program should know. Thread-safe. */
public final class SharedCode {
    private static final System.Logger LOG = System.getLogger(SharedCode.class.getName());
    private static final String CLASS_FILE = ".class";
    private static final String SHARED_OBJECT = SharedObject.class.getName().replace('.', '/');

    private final Set<String> said = ConcurrentHashMap.newKeySet();

    /**
     * Replaces class files by woven ones.
     *
     * @param files by their path in a jar, with all that the program's classes extend
     * @param isLate whether a file is there only for what may yet be shared: if that can't be, it goes
     * @param classes those of the task, as this process has them
     * @return whether there are shared objects among them
     * @throws IllegalArgumentException if the program can't share its objects; the message says what to do instead
     */
    public boolean weave(SortedMap<String, byte[]> files, Predicate<String> isLate, TaskClasses classes) {
        if (files.entrySet().stream().noneMatch(SharedCode::isShared)) {
            return false;
        }
        boolean isSaid = isSaid(classes);
        ClassLookup sandbox = ClassLookup.of(SharedCode.class.getClassLoader());
        Map<String, byte[]> given = Map.copyOf(files);
        var weaver = new MemoryWeaver(name -> {
            byte[] its = given.get(name + CLASS_FILE);
            return its == null && TravelRules.isExposed(name) ? sandbox.classFile(name) : its;
        });
        var refusals = new TreeSet<String>();
        given.forEach((path, bytes) -> {
            if (path.endsWith(CLASS_FILE)) {
                MemoryWeaver.Result result = weaver.weave(bytes);
                if (!result.refusals().isEmpty() && isLate.test(path)) {
                    files.remove(path);
                    return;
                }
                refusals.addAll(result.refusals());
                if (!isSaid) {
                    result.warnings().forEach(this::warn);
                }
                byte[] withLambdas =
                        LambdaWeaver.weave(result.classFile()); // tasks put theirs into shared objects, too
                files.put(path, withLambdas == null ? result.classFile() : withLambdas);
            }
        });
        requireNone(refusals);
        return true;
    }

    /**
     * Looks whether a program's tasks have to do with shared objects. Then its classes are woven where they're loaded, and what it should know of that is said here.
     *
     * @param met classes of the program that tasks may come to
     * @param classes those of the task, as this process has them
     * @throws IllegalArgumentException as {@link #weave}
     */
    boolean isShared(Collection<ClassTree> met, TaskClasses classes) {
        if (met.stream().noneMatch(each -> SHARED_OBJECT.equals(each.node().superName))) {
            return false;
        }
        boolean isSaid = isSaid(classes);
        var refusals = new TreeSet<String>();
        Map<ClassLoader, MemoryWeaver> weavers = new HashMap<>();
        for (ClassTree each : met) {
            ClassFile file = MadeClasses.find(each.name(), each.loader());
            if (file != null) {
                MemoryWeaver.Result result = weavers.computeIfAbsent(
                                each.loader(), loader -> new MemoryWeaver(ClassLookup.of(loader)))
                        .weave(file.bytes());
                refusals.addAll(result.refusals());
                if (!isSaid) {
                    result.warnings().forEach(this::warn);
                }
            }
        }
        requireNone(refusals);
        return true;
    }

    /** Says which classes of this process aren't woven, and whether there's nothing to add: what is woven where it's loaded has its warnings in the log. */
    private boolean isSaid(TaskClasses classes) {
        classes.homes().forEach(each -> HalfWoven.remark(each).ifPresent(this::warn));
        return Stream.concat(classes.homes().stream(), classes.needed().stream())
                .anyMatch(HalfWoven::isWovenWhenLoaded);
    }

    private static void requireNone(Collection<String> refusals) {
        if (!refusals.isEmpty()) {
            throw new IllegalArgumentException("the task's classes can't share their objects with other processes:\n"
                    + String.join("\n", refusals));
        }
    }

    private void warn(String remark) {
        if (said.add(remark)) {
            LOG.log(Level.WARNING, remark);
        }
    }

    /** Whether it is one of those that all other shared classes extend. */
    private static boolean isShared(Map.Entry<String, byte[]> file) {
        return file.getKey().endsWith(CLASS_FILE)
                && SHARED_OBJECT.equals(new ClassReader(file.getValue()).getSuperName());
    }
}
