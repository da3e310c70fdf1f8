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
 * Makes a program's classes share the fields and monitors of their shared objects with other processes: {@code org.gridspace.task.SharedObject} tells which those are.
 * All classes of a program pass by it, as any may lock an object that turns out to be a shared one. Loads none of them; equal class files become equal ones. Thread-safe.
 */
public final class MemoryWeaver {
    private final Ancestry ancestry;
    private final SharedTypes types;

    /**
     * What became of a class file.
     *
     * @param classFile what to load or pack, maybe the one that was given
     * @param isChanged whether it's another one
     * @param warnings what a program may do otherwise than its author thinks, a sentence each
     * @param refusals why the program can't share its objects, and what to use instead, a sentence each; the class file is as given then
     */
    @SuppressWarnings("ArrayRecordComponent") // handed on, never compared
    public record Result(byte[] classFile, boolean isChanged, List<String> warnings, List<String> refusals) {}

    /** For a program whose class files are found there. They're read once. */
    public MemoryWeaver(ClassLookup lookup) {
        ancestry = new Ancestry(lookup);
        types = new SharedTypes(ancestry);
    }

    /** Weaves a single class. */
    public static Result weave(byte[] classFile, ClassLookup lookup) {
        return new MemoryWeaver(lookup).weave(classFile);
    }

    /** Whether a class is one of shared objects, by its internal name. A program that has none needn't be woven. */
    public boolean isShared(String internalName) {
        return ancestry.isShared(internalName);
    }

    /**
     * Weaves a class. One that has nothing to do with shared objects, or is woven, stays as it is.
     *
     * @throws IllegalArgumentException if that isn't a class file
     */
    public Result weave(byte[] classFile) {
        ClassReader reader;
        Concern concern;
        try {
            reader = ClassFacts.reader(classFile);
            String name = reader.getClassName();
            if (isOurs(name) || !ancestry.knowsSharedObjects()) {
                return unchanged(classFile, null);
            }
            ancestry.learn(classFile);
            concern = Concern.of(reader, classFile, ancestry);
        } catch (IndexOutOfBoundsException e) {
            throw new IllegalArgumentException("not a class file", e);
        }
        if (concern.isWoven() || !concern.mentionsShared() && !concern.mayMeetShared()) {
            return unchanged(classFile, null);
        }
        var remarks = new Remarks(reader.getClassName());
        if (ClassFacts.isTooNew(classFile)) {
            if (concern.namesShared()) {
                remarks.refusals.add("class " + reader.getClassName().replace('/', '.')
                        + " uses shared objects and is compiled for a Java that isn't known here (class file version "
                        + ClassFacts.majorVersion(classFile) + "): compile it with --release 17");
            }
            return unchanged(classFile, remarks);
        }
        return weave(classFile, reader, concern, remarks);
    }

    private static boolean isOurs(String name) {
        return name.equals(Ancestry.SHARED_OBJECT) || name.startsWith("org/gridspace/task/heap/");
    }

    private Result weave(byte[] classFile, ClassReader reader, Concern concern, Remarks remarks) {
        var its = new ClassNode();
        reader.accept(its, ClassReader.EXPAND_FRAMES);
        var methods = new MethodWeaver(its, concern, ancestry, types, remarks);
        boolean isChanged = concern.isShared();
        Set<String> handed = isChanged ? HandedFields.of(its, ancestry) : Set.of();
        if (concern.isShared() && ancestry.isSerializable(its.name)) {
            SerialVersion.keep(its);
        }
        for (MethodNode each : its.methods) {
            isChanged |= methods.weave(each);
        }
        if (concern.isShared()) {
            weaveShared(its, handed, remarks);
        }
        if (!isChanged || !remarks.refusals.isEmpty()) {
            return unchanged(classFile, remarks);
        }
        try {
            var writer = new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
            its.accept(writer);
            return new Result(writer.toByteArray(), true, List.copyOf(remarks.warnings), List.of());
        } catch (MethodTooLargeException | ClassTooLargeException e) {
            remarks.refusals.add("class " + its.name.replace('/', '.')
                    + " has no room for what sharing needs: split it (" + e.getMessage() + ")");
            return unchanged(classFile, remarks);
        }
    }

    private void weaveShared(ClassNode its, Set<String> handed, Remarks remarks) {
        ClassFacts facts = ancestry.facts(its.name);
        if (facts != null) {
            types.check(facts, handed, remarks);
        }
        SynchronizedMethods.weave(its, remarks);
        var shared = new SharedClassWeaver(its, ancestry, types);
        String taken = shared.taken();
        if (taken != null) {
            remarks.refusals.add(remarks.method(taken) + " has a name that sharing needs: rename it");
        }
        shared.weave();
    }

    private static Result unchanged(byte[] classFile, @Nullable Remarks remarks) {
        return remarks == null
                ? new Result(classFile, false, List.of(), List.of())
                : new Result(classFile, false, List.copyOf(remarks.warnings), List.copyOf(remarks.refusals));
    }
}
