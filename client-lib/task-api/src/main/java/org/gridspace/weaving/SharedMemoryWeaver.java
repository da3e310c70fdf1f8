package org.gridspace.weaving;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassTooLargeException;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodTooLargeException;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Rewrites (weaves) the bytecode of a program's classes so that the fields and monitors of
 * {@code org.gridspace.task.SharedObject} instances are shared with other processes. All classes of a program must be
 * passed to the weaver, because any class may lock an object that turns out to be shared. The weaver does not load
 * classes, and its output is deterministic. Thread-safe.
 */
public final class SharedMemoryWeaver {
    private final ClassHierarchy hierarchy;
    private final SharedFieldRules types;

    /**
     * The result of weaving a class file.
     *
     * @param classFile the class file to load or package, which may be the original
     * @param isChanged whether the class file differs from the original
     * @param warnings one message for each construct that may not behave as its author expects
     * @param refusals one message for each construct that prevents sharing, with an alternative. If there are any, the
     *     class file is unchanged
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Result(byte[] classFile, boolean isChanged, List<String> warnings, List<String> refusals) {}

    /** Creates a weaver that finds the program's class files with the given lookup. Each class file is read once. */
    public SharedMemoryWeaver(ClassLookup lookup) {
        hierarchy = new ClassHierarchy(lookup);
        types = new SharedFieldRules(hierarchy);
    }

    /**
     * Weaves a class. A class that is already woven or cannot access shared objects is returned unchanged.
     *
     * @throws IllegalArgumentException if the bytes are not a class file
     */
    public Result weave(byte[] classFile) {
        ClassReader reader;
        SharedObjectUsage usage;
        try {
            reader = ClassSummary.reader(classFile);
            String name = reader.getClassName();
            if (isOurs(name) || !hierarchy.knowsSharedObjects()) {
                return unchanged(classFile, null);
            }
            hierarchy.register(classFile);
            usage = SharedObjectUsage.of(reader, classFile, hierarchy);
        } catch (IndexOutOfBoundsException e) {
            throw new IllegalArgumentException("cannot weave the data: it is not a class file", e);
        }
        if (usage.isWoven() || !usage.mentionsShared() && !usage.mayAccessShared()) {
            return unchanged(classFile, null);
        }
        var diagnostics = new WeavingDiagnostics(reader.getClassName());
        if (ClassSummary.isTooNew(classFile)) {
            if (usage.usesSharedFields()) {
                diagnostics.refusals.add("class " + reader.getClassName().replace('/', '.')
                        + " uses shared objects but was compiled for an unsupported"
                        + " Java version (class file version " + ClassSummary.majorVersion(classFile)
                        + "); compile it with --release 25");
            }
            return unchanged(classFile, diagnostics);
        }
        return weave(classFile, reader, usage, diagnostics);
    }

    private static boolean isOurs(String name) {
        return name.equals(ClassHierarchy.SHARED_OBJECT) || name.startsWith("org/gridspace/task/heap/");
    }

    private Result weave(
            byte[] classFile, ClassReader reader, SharedObjectUsage usage, WeavingDiagnostics diagnostics) {
        var classNode = new ClassNode();
        reader.accept(classNode, ClassReader.EXPAND_FRAMES);
        var methods = new MethodWeaver(classNode, usage, hierarchy, types, diagnostics);
        boolean isChanged = usage.isShared();
        Set<String> injected = isChanged ? InjectedFields.of(classNode, hierarchy) : Set.of();
        if (usage.isShared() && hierarchy.isSerializable(classNode.name)) {
            DefaultSerialVersionUid.preserve(classNode);
        }
        for (MethodNode each : classNode.methods) {
            isChanged |= methods.weave(each);
        }
        if (usage.isShared()) {
            weaveShared(classNode, injected, diagnostics);
        }
        if (!isChanged || !diagnostics.refusals.isEmpty()) {
            return unchanged(classFile, diagnostics);
        }
        try {
            var writer = new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
            classNode.accept(writer);
            return new Result(writer.toByteArray(), true, List.copyOf(diagnostics.warnings), List.of());
        } catch (MethodTooLargeException | ClassTooLargeException e) {
            diagnostics.refusals.add("class " + classNode.name.replace('/', '.')
                    + " would exceed a JVM size limit after weaving; split the class or method (" + e.getMessage()
                    + ")");
            return unchanged(classFile, diagnostics);
        }
    }

    private void weaveShared(ClassNode classNode, Set<String> injected, WeavingDiagnostics diagnostics) {
        ClassSummary facts = hierarchy.summary(classNode.name);
        if (facts != null) {
            types.check(facts, injected, diagnostics);
        }
        SynchronizedMethodWeaver.weave(classNode, diagnostics);
        var shared = new SharedClassWeaver(classNode, hierarchy, types);
        String taken = shared.findReservedMethod();
        if (taken != null) {
            diagnostics.refusals.add(
                    diagnostics.method(taken) + " has a name that is reserved in shared classes; rename it");
        }
        shared.weave();
    }

    private static Result unchanged(byte[] classFile, @Nullable WeavingDiagnostics diagnostics) {
        return diagnostics == null
                ? new Result(classFile, false, List.of(), List.of())
                : new Result(classFile, false, List.copyOf(diagnostics.warnings), List.copyOf(diagnostics.refusals));
    }
}
