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
 * Finds classes of a running program that aren't woven, and use shared objects that are: their module lacks the plugin, or an IDE has compiled them since. They'd see and lock what is this process's alone. No state.
 */
public final class HalfWoven {
    private static final String LAMBDA = "lambda$"; // tasks run these, and there they're woven

    private HalfWoven() {}

    /** Whether the program's classes are woven where they're loaded, whatever their class files are. What is to be said of them is in the log then. */
    public static boolean isWovenWhenLoaded(Class<?> loaded) {
        return loaded.getClassLoader() instanceof WeavingLoader || Agent.running() != null;
    }

    /** What to tell the program of a class that it has loaded; empty if that is woven, or needn't be. */
    public static Optional<String> remark(Class<?> loaded) {
        ClassLoader loader = loaded.getClassLoader();
        if (loader == null || loaded.isHidden() || isWovenWhenLoaded(loaded)) {
            return Optional.empty();
        }
        ClassLookup lookup = ClassLookup.of(loader);
        byte[] classFile = lookup.classFile(loaded.getName().replace('.', '/'));
        if (classFile == null || ClassFacts.isTooNew(classFile)) {
            return Optional.empty();
        }
        var ancestry = new Ancestry(lookup);
        ClassReader reader = ClassFacts.reader(classFile);
        Concern concern = Concern.of(reader, classFile, ancestry);
        if (concern.isWoven() || concern.isShared() || !concern.mentionsShared()) {
            return Optional.empty();
        }
        var its = new ClassNode();
        reader.accept(its, ClassReader.SKIP_FRAMES);
        return its.methods.stream()
                .filter(each -> !each.name.startsWith(LAMBDA) && isPastOthers(its, each, ancestry))
                .findFirst()
                .map(
                        each -> new Remarks(its.name).method(each.name)
                                + " uses fields or monitors of shared objects, and isn't woven: it sees and locks what is this process's own."
                                + " Let gridspace-maven-plugin weave its module, too, after whatever compiled it last; or start the program by \"gridspace run\", or Java with -javaagent:gridspace-client.jar");
    }

    private static boolean isPastOthers(ClassNode its, MethodNode method, Ancestry ancestry) {
        boolean hasMonitors = false;
        for (AbstractInsnNode each : method.instructions) {
            boolean isField = each.getOpcode() == Opcodes.GETFIELD || each.getOpcode() == Opcodes.PUTFIELD;
            if (isField && each instanceof FieldInsnNode field) {
                ClassFacts declaring = ancestry.declaring(field.owner, field.name, field.desc);
                if (declaring != null && isWoven(declaring)) {
                    return true;
                }
            }
            hasMonitors |= each.getOpcode() == Opcodes.MONITORENTER;
        }
        return hasMonitors && entersShared(its, method, ancestry);
    }

    private static boolean entersShared(ClassNode its, MethodNode method, Ancestry ancestry) {
        Frame<BasicValue>[] frames;
        try {
            frames = new Analyzer<>(new StaticTypes(false, ancestry)).analyze(its.name, method);
        } catch (AnalyzerException e) {
            return false; // weaving it says so
        }
        for (int i = 0; i < frames.length; i++) {
            Frame<BasicValue> frame = frames[i];
            if (frame != null && method.instructions.get(i).getOpcode() == Opcodes.MONITORENTER) {
                Type entered = frame.getStack(frame.getStackSize() - 1).getType();
                ClassFacts facts = ancestry.isShared(entered) ? ancestry.facts(entered.getInternalName()) : null;
                if (facts != null && isWoven(facts)) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean isWoven(ClassFacts facts) {
        return facts.interfaces().contains(SharedClassWeaver.WOVEN);
    }
}
