package org.gridspace.weaving;

import java.util.Set;
import org.gridspace.task.heap.ThreadSafeCollections;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.BasicValue;
import org.objectweb.asm.tree.analysis.Frame;

/**
 * Rewrites the method bodies of one class, replacing accesses to shared fields, monitor operations and related method
 * calls. Confined to the weaving of one class.
 */
final class MethodWeaver {
    private static final Set<String> CLONING =
            Set.of(ClassHierarchy.OBJECT, ClassHierarchy.SHARED_OBJECT, ClassHierarchy.HEAP_OBJECT);

    /**
     * Name prefix of the methods that are added when a class is packaged for a task, such as the one that restores its
     * static fields.
     */
    private final ClassNode classNode;

    private final SharedObjectUsage usage;
    private final ClassHierarchy hierarchy;
    private final SharedFieldRules types;
    private final WeavingDiagnostics diagnostics;

    MethodWeaver(
            ClassNode classNode,
            SharedObjectUsage usage,
            ClassHierarchy hierarchy,
            SharedFieldRules types,
            WeavingDiagnostics diagnostics) {
        this.classNode = classNode;
        this.usage = usage;
        this.hierarchy = hierarchy;
        this.types = types;
        this.diagnostics = diagnostics;
    }

    /** Weaves a method and returns whether it was changed. */
    boolean weave(MethodNode method) {
        boolean isChanged = SpinLoopWeaver.weave(method, hierarchy);
        isChanged |= usage.mentionsShared() && LockObjectWeaver.weave(method);
        isChanged |= usage.mentionsShared() && ThreadIdWeaver.weave(method, classNode);
        AbstractInsnNode[] code = method.instructions.toArray();
        Frame<BasicValue>[] frames = null;
        if (needsTypes(method, code)) {
            try {
                frames = new Analyzer<>(new StaticTypeInterpreter(isConstructor(method), hierarchy))
                        .analyze(classNode.name, method);
            } catch (AnalyzerException e) {
                if (usage.usesSharedFields()) {
                    diagnostics.refusals.add(diagnostics.method(method.name)
                            + " cannot be analyzed, so its use of shared objects is unknown;"
                            + " compile it without an obfuscator or optimizer (" + e.getMessage() + ")");
                }
                return isChanged;
            }
        }
        for (int i = 0; i < code.length; i++) {
            Frame<BasicValue> frame = frames == null ? null : frames[i];
            AbstractInsnNode each = code[i];
            if (each instanceof FieldInsnNode field) {
                isChanged |= weaveField(method, field, frame);
            } else if (each instanceof InvokeDynamicInsnNode site) {
                checkReferences(method, site);
            } else if (isSynchronizing(each)) {
                diagnostics.refusals.add(diagnostics.at(method.name, each) + " creates a synchronized collection: "
                        + ThreadSafeCollections.REMEDY);
            } else if (frame != null && each instanceof MethodInsnNode call) {
                isChanged |= weaveCall(method, call, frame);
            } else if (frame != null && each.getOpcode() == Opcodes.MONITORENTER) {
                isChanged |= weaveMonitor(method, each, frame);
            }
        }
        return isChanged;
    }

    private boolean isSynchronizing(AbstractInsnNode each) {
        return usage.isShared()
                && each instanceof MethodInsnNode call
                && call.owner.equals("java/util/Collections")
                && call.name.startsWith("synchronized")
                && !(each.getNext() instanceof FieldInsnNode target && isOfOneProcess(target));
    }

    /** Returns whether an instruction assigns a static or transient field. */
    private boolean isOfOneProcess(FieldInsnNode field) {
        return field.getOpcode() == Opcodes.PUTSTATIC
                || field.getOpcode() == Opcodes.PUTFIELD
                        && hierarchy.isShared(field.owner)
                        && hierarchy.declaring(field.owner, field.name, field.desc) == null;
    }

    private static boolean isConstructor(MethodNode method) {
        return method.name.equals("<init>");
    }

    private boolean needsTypes(MethodNode method, AbstractInsnNode[] code) {
        boolean isOwnConstructor = usage.isShared() && isConstructor(method);
        for (AbstractInsnNode each : code) {
            boolean needs = each instanceof MethodInsnNode call
                    ? SharedMemoryCalls.replacementFor(call) != null
                            || ReflectiveFieldAccess.classArgument(call.owner, call.name) >= 0
                    : each.getOpcode() == Opcodes.MONITORENTER || isOwnConstructor && each instanceof FieldInsnNode;
            if (needs) {
                return true;
            }
        }
        return usage.isShared() && method.name.equals("clone");
    }

    private boolean weaveField(MethodNode method, FieldInsnNode field, @Nullable Frame<BasicValue> frame) {
        boolean isWritten = field.getOpcode() == Opcodes.PUTFIELD;
        if (field.getOpcode() != Opcodes.GETFIELD && !isWritten) {
            return false;
        }
        ClassSummary declaring =
                usage.usesSharedFields() ? hierarchy.declaring(field.owner, field.name, field.desc) : null;
        if (declaring == null || isOwn(method, frame, isWritten ? 1 : 0)) {
            return false;
        }
        String object = "L" + declaring.name() + ";";
        boolean isOnlyRead = !isWritten
                && (ArrayReadAnalyzer.isOnlyRead(field, types::isImmutableOrShared)
                        || CollectionReadAnalyzer.isOnlyRead(field, types::isImmutableOrShared));
        String reader = isOnlyRead ? SharedClassWeaver.PEEK : SharedClassWeaver.GET;
        method.instructions.set(
                field,
                new MethodInsnNode(
                        Opcodes.INVOKESTATIC,
                        field.owner,
                        (isWritten ? SharedClassWeaver.SET : reader) + field.name,
                        isWritten ? "(" + object + field.desc + ")V" : "(" + object + ")" + field.desc,
                        false));
        return true;
    }

    /**
     * Returns whether a value on the stack is the object under construction, which is not shared yet. Also returns true
     * for unreachable code.
     */
    private boolean isOwn(MethodNode method, @Nullable Frame<BasicValue> frame, int depth) {
        return usage.isShared()
                && isConstructor(method)
                && (frame == null || value(frame, depth) instanceof StaticTypeInterpreter.UnderConstruction);
    }

    private static BasicValue value(Frame<BasicValue> frame, int depth) {
        return frame.getStack(frame.getStackSize() - 1 - depth);
    }

    private boolean weaveCall(MethodNode method, MethodInsnNode call, Frame<BasicValue> frame) {
        int arguments = Type.getArgumentTypes(call.desc).length;
        int first = call.getOpcode() == Opcodes.INVOKESTATIC ? arguments - 1 : arguments; // deepest operand
        int classArgument = ReflectiveFieldAccess.classArgument(call.owner, call.name);
        if (classArgument >= 0
                && value(frame, first - classArgument) instanceof StaticTypeInterpreter.KnownClass known
                && hierarchy.isShared(known.literal)) {
            diagnostics.refusals.add(diagnostics.at(method.name, call) + " accesses fields of the shared class "
                    + known.literal.getClassName() + " through " + call.name
                    + ", which bypasses sharing; read and write them in methods of that class instead");
        }
        if (usage.isShared()
                && call.getOpcode() == Opcodes.INVOKESPECIAL
                && call.name.equals("clone")
                && CLONING.contains(call.owner)) {
            diagnostics.refusals.add(diagnostics.at(method.name, call)
                    + " clones a shared object, which would also copy its monitor; use a copy constructor instead");
        }
        MethodInsnNode woven = SharedMemoryCalls.replacementFor(call);
        if (woven == null || !hierarchy.mayBeShared(value(frame, first).getType())) {
            return false;
        }
        method.instructions.set(call, woven);
        return true;
    }

    private boolean weaveMonitor(MethodNode method, AbstractInsnNode enter, Frame<BasicValue> frame) {
        BasicValue entered = value(frame, 0);
        if (entered instanceof StaticTypeInterpreter.KnownClass known
                && (usage.isShared() || hierarchy.isShared(known.literal))) {
            diagnostics.refusals.add(diagnostics.at(method.name, enter) + " synchronizes on the class "
                    + known.literal.getClassName() + ", which locks only within one process. Synchronize on a"
                    + " shared object to exclude other processes");
        }
        if (entered instanceof StaticTypeInterpreter.SharedFieldValue part && isCopied(part.getType())) {
            boolean isOwn = part.getType().getSort() == Type.OBJECT
                    && !ClassHierarchy.isJdkClass(part.getType().getInternalName());
            diagnostics.refusals.add(diagnostics.at(method.name, enter) + " synchronizes on a value in "
                    + part.fieldDescription() + ", but each process has its own copy of that value; synchronize on the"
                    + " shared object or on a field initialized with new Object()"
                    + (isOwn ? ", or let " + part.getType().getClassName() + " extend SharedObject" : ""));
            return false;
        }
        if (!hierarchy.mayBeShared(entered.getType())) {
            return false;
        }
        if (SynchronizedBlockWeaver.weave(method, enter)) {
            return true;
        }
        String message = diagnostics.at(method.name, enter)
                + " has a synchronized block whose bytecode the weaver does not recognize";
        if (hierarchy.isShared(entered.getType())) {
            diagnostics.refusals.add(message + "; use a synchronized method of the shared class instead");
        } else if (usage.usesSharedFields()) {
            diagnostics.refusals.add(
                    message + ", and which may lock a shared object; use a synchronized method instead");
        }
        return false;
    }

    /**
     * Returns whether a value of the given type in a shared field is a separate object, with its own monitor, in each
     * process.
     */
    private boolean isCopied(Type type) {
        return type.getSort() == Type.ARRAY
                || types.isContainer(type.getInternalName())
                || !hierarchy.mayBeShared(type);
    }

    /**
     * Reports method references to methods that need weaving. A call in a lambda body can be woven, but a method
     * reference cannot.
     */
    private void checkReferences(MethodNode method, InvokeDynamicInsnNode site) {
        for (Object each : site.bsmArgs) {
            if (each instanceof Handle called
                    && (SharedMemoryCalls.isMonitorMethod(called.getName(), called.getDesc())
                            || SharedMemoryCalls.isReplacedStaticMethod(called.getOwner(), called.getName()))) {
                Type[] bound = Type.getArgumentTypes(site.desc);
                Type[] passed =
                        site.bsmArgs.length > 2 && site.bsmArgs[2] instanceof Type type && type.getSort() == Type.METHOD
                                ? type.getArgumentTypes()
                                : bound;
                Type object = bound.length > 0 ? bound[0] : passed.length > 0 ? passed[0] : null;
                String message = diagnostics.at(method.name, site) + " refers to the method " + called.getName()
                        + ", but a method reference cannot be woven for shared objects; use a lambda instead";
                boolean isHash = called.getName().equals("identityHashCode"); // valid within one process
                if (hierarchy.isShared(object) && !isHash) {
                    diagnostics.refusals.add(message);
                } else if (usage.mentionsShared() && hierarchy.mayBeShared(object)) {
                    diagnostics.warnings.add(message + " if the object may be a shared object");
                }
            }
        }
    }
}
