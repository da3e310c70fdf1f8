package org.gridspace.weaving;

import java.util.Set;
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

/** Weaves the code of one class's methods: fields of shared objects, monitors, and what is called for them. Confined to one class's weaving. */
final class MethodWeaver {
    private static final Set<String> CLONING = Set.of(Ancestry.OBJECT, Ancestry.SHARED_OBJECT, Ancestry.HEAP_OBJECT);

    /** How methods begin that a class has been given for its way to a task, such as one that brings the values of its static fields. */
    private static final String PACKING = "gridspace$";

    private final ClassNode its;
    private final Concern concern;
    private final Ancestry ancestry;
    private final SharedTypes types;
    private final Remarks remarks;

    MethodWeaver(ClassNode its, Concern concern, Ancestry ancestry, SharedTypes types, Remarks remarks) {
        this.its = its;
        this.concern = concern;
        this.ancestry = ancestry;
        this.types = types;
        this.remarks = remarks;
    }

    /** Whether anything of it was changed. */
    boolean weave(MethodNode method) {
        boolean isChanged = SpinLoops.weave(method, ancestry);
        isChanged |= concern.mentionsShared() && BareObjects.weave(method);
        isChanged |= concern.mentionsShared() && ThreadIds.weave(method, its);
        AbstractInsnNode[] code = method.instructions.toArray();
        Frame<BasicValue>[] frames = null;
        if (needsTypes(method, code)) {
            try {
                frames = new Analyzer<>(new StaticTypes(isConstructor(method), ancestry)).analyze(its.name, method);
            } catch (AnalyzerException e) {
                if (concern.namesShared()) {
                    remarks.refusals.add(remarks.method(method.name)
                            + " can't be followed, so its use of shared objects isn't known: compile it without an obfuscator or optimizer ("
                            + e.getMessage() + ")");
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
                remarks.warnings.add(
                        remarks.at(method.name, each)
                                + " makes a collection that is synchronized for threads of one process only. Use it in synchronized methods of the shared class");
            } else if (frame != null && each instanceof MethodInsnNode call) {
                isChanged |= weaveCall(method, call, frame);
            } else if (frame != null && each.getOpcode() == Opcodes.MONITORENTER) {
                isChanged |= weaveMonitor(method, each, frame);
            }
        }
        return isChanged;
    }

    private boolean isSynchronizing(AbstractInsnNode each) {
        return concern.isShared()
                && each instanceof MethodInsnNode call
                && call.owner.equals("java/util/Collections")
                && call.name.startsWith("synchronized");
    }

    private static boolean isConstructor(MethodNode method) {
        return method.name.equals("<init>");
    }

    private boolean needsTypes(MethodNode method, AbstractInsnNode[] code) {
        boolean isOwnConstructor = concern.isShared() && isConstructor(method);
        for (AbstractInsnNode each : code) {
            boolean needs = each instanceof MethodInsnNode call
                    ? SharedMemoryCalls.inPlaceOf(call) != null || Reflection.classArgument(call.owner, call.name) >= 0
                    : each.getOpcode() == Opcodes.MONITORENTER || isOwnConstructor && each instanceof FieldInsnNode;
            if (needs) {
                return true;
            }
        }
        return concern.isShared() && method.name.equals("clone");
    }

    private boolean weaveField(MethodNode method, FieldInsnNode field, @Nullable Frame<BasicValue> frame) {
        boolean isWritten = field.getOpcode() == Opcodes.PUTFIELD;
        if (field.getOpcode() == Opcodes.PUTSTATIC) {
            boolean isBegin = method.name.equals("<clinit>") || method.name.startsWith(PACKING);
            if (!isBegin && ancestry.isShared(field.owner)) {
                remarks.warnings.add("static " + new Remarks(field.owner).field(field.name) + " is written by "
                        + remarks.method(method.name)
                        + ": each process has its own. Make it a field of a shared object to share it");
            }
            return false;
        }
        if (field.getOpcode() != Opcodes.GETFIELD && !isWritten) {
            return false;
        }
        ClassFacts declaring = concern.namesShared() ? ancestry.declaring(field.owner, field.name, field.desc) : null;
        if (declaring == null || isOwn(method, frame, isWritten ? 1 : 0)) {
            return false;
        }
        String object = "L" + declaring.name() + ";";
        boolean isOnlyRead = !isWritten
                && (ArrayReads.isOnlyRead(field, types::isFixed) || CollectionReads.isOnlyRead(field, types::isFixed));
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

    /** Whether an object on the stack is the one that this constructor makes: nobody else has it yet. Code that is never reached counts as such. */
    private boolean isOwn(MethodNode method, @Nullable Frame<BasicValue> frame, int depth) {
        return concern.isShared()
                && isConstructor(method)
                && (frame == null || value(frame, depth) instanceof StaticTypes.Own);
    }

    private static BasicValue value(Frame<BasicValue> frame, int depth) {
        return frame.getStack(frame.getStackSize() - 1 - depth);
    }

    private boolean weaveCall(MethodNode method, MethodInsnNode call, Frame<BasicValue> frame) {
        int arguments = Type.getArgumentTypes(call.desc).length;
        int first = call.getOpcode() == Opcodes.INVOKESTATIC ? arguments - 1 : arguments; // the lowest's depth
        int classArgument = Reflection.classArgument(call.owner, call.name);
        if (classArgument >= 0
                && value(frame, first - classArgument) instanceof StaticTypes.Known known
                && ancestry.isShared(known.its)) {
            remarks.refusals.add(remarks.at(method.name, call) + " reaches fields of the shared class "
                    + known.its.getClassName() + " by " + call.name
                    + ", which other processes wouldn't notice: read and write them in the class's own methods");
        }
        if (concern.isShared()
                && call.getOpcode() == Opcodes.INVOKESPECIAL
                && call.name.equals("clone")
                && CLONING.contains(call.owner)) {
            remarks.refusals.add(remarks.at(method.name, call)
                    + " clones a shared object, and its monitor with it: make the copy by a constructor");
        }
        MethodInsnNode woven = SharedMemoryCalls.inPlaceOf(call);
        if (woven == null || !ancestry.mayBeShared(value(frame, first).getType())) {
            return false;
        }
        method.instructions.set(call, woven);
        return true;
    }

    private boolean weaveMonitor(MethodNode method, AbstractInsnNode enter, Frame<BasicValue> frame) {
        BasicValue entered = value(frame, 0);
        if (entered instanceof StaticTypes.Known known && (concern.isShared() || ancestry.isShared(known.its))) {
            remarks.warnings.add(remarks.at(method.name, enter) + " synchronizes on the class "
                    + known.its.getClassName()
                    + ": each process has its own. Synchronize on a shared object to exclude others");
        }
        if (entered instanceof StaticTypes.Part part && isCopied(part.getType())) {
            boolean isOwn = part.getType().getSort() == Type.OBJECT
                    && !Ancestry.isJava(part.getType().getInternalName());
            remarks.refusals.add(remarks.at(method.name, enter) + " synchronizes on what is in " + part.place()
                    + ", of which each process has its own: synchronize on the shared object, or on a field with a new Object()"
                    + (isOwn ? ", or let " + part.getType().getClassName() + " extend SharedObject" : ""));
            return false;
        }
        if (!ancestry.mayBeShared(entered.getType())) {
            return false;
        }
        if (MonitorBlocks.weave(method, enter)) {
            return true;
        }
        String message = remarks.at(method.name, enter)
                + " has a synchronized block as no compiler that is known here makes them";
        if (ancestry.isShared(entered.getType())) {
            remarks.refusals.add(message + ": write a synchronized method of the shared class instead");
        } else if (concern.namesShared()) {
            remarks.warnings.add(message + ": it excludes only threads of its own process, also on a shared object");
        }
        return false;
    }

    /** Whether what is in a shared field belongs there by its value, if it has that type. */
    private boolean isCopied(Type type) {
        return type.getSort() == Type.ARRAY || types.isContainer(type.getInternalName()) || !ancestry.mayBeShared(type);
    }

    /** What a method reference calls can't be woven in its place: a lambda's call can. */
    private void checkReferences(MethodNode method, InvokeDynamicInsnNode site) {
        for (Object each : site.bsmArgs) {
            if (each instanceof Handle called
                    && (SharedMemoryCalls.isMonitors(called.getName(), called.getDesc())
                            || SharedMemoryCalls.isOfAny(called.getOwner(), called.getName()))) {
                Type[] bound = Type.getArgumentTypes(site.desc);
                Type[] passed =
                        site.bsmArgs.length > 2 && site.bsmArgs[2] instanceof Type type && type.getSort() == Type.METHOD
                                ? type.getArgumentTypes()
                                : bound;
                Type object = bound.length > 0 ? bound[0] : passed.length > 0 ? passed[0] : null;
                String message = remarks.at(method.name, site) + " refers to the method " + called.getName()
                        + ", which shared objects have their own of: write a lambda that calls it instead";
                boolean isHash =
                        called.getName().equals("identityHashCode"); // good for all that one process does with it
                if (ancestry.isShared(object) && !isHash) {
                    remarks.refusals.add(message);
                } else if (concern.mentionsShared() && ancestry.mayBeShared(object)) {
                    remarks.warnings.add(message + " if the object is a shared one");
                }
            }
        }
    }
}
