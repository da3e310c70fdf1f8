package org.gridspace.weaving;

import java.util.Optional;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.BasicValue;
import org.objectweb.asm.tree.analysis.Frame;

/**
 * Detects classes in a running program that use shared objects although Gridspace has not rewritten (woven) their
 * bytecode. This happens if a module lacks the Maven plugin or an IDE has recompiled its classes. Such code would read
 * and lock only the local copy of an object. Stateless.
 */
public final class UnwovenCodeDetector {
    private static final String LAMBDA = "lambda$"; // lambdas run in tasks, where they are woven

    private UnwovenCodeDetector() {}

    /**
     * Returns whether the class was woven at load time, regardless of the state of its class file. In that case, any
     * warnings have already been logged.
     */
    public static boolean isWovenWhenLoaded(Class<?> loaded) {
        return loaded.getClassLoader() instanceof WeavingLoader || Agent.running() != null;
    }

    /** Returns why tasks cannot be used with a loaded class, or an empty result if the class is woven or does not need to be. */
    public static Optional<String> refusalFor(Class<?> loaded) {
        ClassLoader loader = loaded.getClassLoader();
        if (loader == null || loaded.isHidden() || isWovenWhenLoaded(loaded)) {
            return Optional.empty();
        }
        ClassLookup lookup = ClassLookup.of(loader);
        byte[] classFile = lookup.classFile(loaded.getName().replace('.', '/'));
        if (classFile == null || ClassSummary.isTooNew(classFile)) {
            return Optional.empty();
        }
        var hierarchy = new ClassHierarchy(lookup);
        ClassReader reader = ClassSummary.reader(classFile);
        SharedObjectUsage usage = SharedObjectUsage.of(reader, classFile, hierarchy);
        if (usage.isWoven() || usage.isShared() || !usage.mentionsShared()) {
            return Optional.empty();
        }
        var classNode = new ClassNode();
        reader.accept(classNode, ClassReader.SKIP_FRAMES);
        return classNode.methods.stream()
                .filter(each -> !each.name.startsWith(LAMBDA) && bypassesSharing(classNode, each, hierarchy))
                .findFirst()
                .map(each -> new WeavingDiagnostics(classNode.name).method(each.name)
                        + " uses fields or monitors of shared objects but is not woven, so it reads and"
                        + " locks only this process's copies. Run gridspace-maven-plugin on its module"
                        + " after the last compilation, start the program with \"gridspace run\","
                        + " or start Java with -javaagent:gridspace-client.jar");
    }

    private static boolean bypassesSharing(ClassNode classNode, MethodNode method, ClassHierarchy hierarchy) {
        boolean hasMonitors = false;
        for (AbstractInsnNode each : method.instructions) {
            boolean isField = each.getOpcode() == Opcodes.GETFIELD || each.getOpcode() == Opcodes.PUTFIELD;
            if (isField && each instanceof FieldInsnNode field) {
                ClassSummary declaring = hierarchy.declaring(field.owner, field.name, field.desc);
                if (declaring != null && isWoven(declaring)) {
                    return true;
                }
            }
            hasMonitors |= each.getOpcode() == Opcodes.MONITORENTER;
        }
        return hasMonitors && entersShared(classNode, method, hierarchy);
    }

    private static boolean entersShared(ClassNode classNode, MethodNode method, ClassHierarchy hierarchy) {
        Frame<BasicValue>[] frames;
        try {
            frames = new Analyzer<>(new StaticTypeInterpreter(false, hierarchy)).analyze(classNode.name, method);
        } catch (AnalyzerException e) {
            return false; // reported when the method is woven
        }
        for (int i = 0; i < frames.length; i++) {
            Frame<BasicValue> frame = frames[i];
            if (frame != null && method.instructions.get(i).getOpcode() == Opcodes.MONITORENTER) {
                Type entered = frame.getStack(frame.getStackSize() - 1).getType();
                ClassSummary facts = hierarchy.isShared(entered) ? hierarchy.summary(entered.getInternalName()) : null;
                if (facts != null && isWoven(facts)) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean isWoven(ClassSummary facts) {
        return facts.interfaces().contains(SharedClassWeaver.WOVEN);
    }
}
