package org.gridspace.weaving;

import java.util.HashSet;
import java.util.Set;
import org.gridspace.task.heap.ProcessLocalTypes;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.BasicValue;
import org.objectweb.asm.tree.analysis.Frame;

/**
 * Finds fields that have a {@code java.util.concurrent} interface type and only receive objects that were created
 * elsewhere, such as constructor arguments. Such an object may be a grid synchronizer, such as the result of
 * {@code grid.queue}, so whether the object can be shared is known only at run time. Stateless.
 */
final class InjectedFields {
    private static final Set<String> INTERFACES = Set.of(
            "java/util/concurrent/locks/Lock",
            "java/util/concurrent/locks/Condition",
            "java/util/concurrent/locks/ReadWriteLock",
            "java/util/concurrent/BlockingQueue",
            "java/util/concurrent/ConcurrentMap");

    private InjectedFields() {}

    /** Returns the names of such fields in a class that has not been woven yet. */
    static Set<String> of(ClassNode classNode, ClassHierarchy hierarchy) {
        var candidates = new HashSet<String>();
        for (FieldNode each : classNode.fields) {
            Type type = Type.getType(each.desc);
            if (type.getSort() == Type.OBJECT && INTERFACES.contains(type.getInternalName())) {
                candidates.add(each.name);
            }
        }
        if (candidates.isEmpty()) {
            return candidates;
        }
        var injected = new HashSet<String>();
        var created = new HashSet<String>();
        for (MethodNode method : classNode.methods) {
            try {
                Frame<BasicValue>[] frames =
                        new Analyzer<>(new StaticTypeInterpreter(false, hierarchy)).analyze(classNode.name, method);
                for (int i = 0; i < frames.length; i++) {
                    AbstractInsnNode each = method.instructions.get(i);
                    if (frames[i] != null
                            && each.getOpcode() == Opcodes.PUTFIELD
                            && each instanceof FieldInsnNode field
                            && field.owner.equals(classNode.name)
                            && candidates.contains(field.name)) {
                        BasicValue value = frames[i].getStack(frames[i].getStackSize() - 1);
                        (mayBeGridSynchronizer(value.getType()) ? injected : created).add(field.name);
                    }
                }
            } catch (AnalyzerException e) {
                return Set.of(); // reported when the method is woven
            }
        }
        injected.removeAll(created);
        return injected;
    }

    private static boolean mayBeGridSynchronizer(Type type) {
        return type.getSort() == Type.OBJECT
                && (INTERFACES.contains(type.getInternalName())
                        || type.getInternalName().startsWith(ProcessLocalTypes.GRIDS_OWN));
    }
}
