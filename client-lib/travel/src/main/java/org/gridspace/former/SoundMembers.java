package org.gridspace.former;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.gridspace.code.ClassFile;
import org.gridspace.code.ClassReferences;
import org.gridspace.code.ClassReferences.Member;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Which methods of a master's class do no harm in a sandbox: all that they name is there, and so is all that they call in their class. Others would keep the JVM from loading the class, and so its
 * lambdas. Immutable.
 */
final class SoundMembers {
    private final String home;
    private final Predicate<String> isThere;
    private final Set<String> sound;

    private SoundMembers(String home, Predicate<String> isThere, Set<String> sound) {
        this.home = home;
        this.isThere = isThere;
        this.sound = sound;
    }

    /** @param isThere whether the sandbox can load the class of that internal name */
    static SoundMembers of(ClassFile file, Predicate<String> isThere) {
        var node = new ClassNode();
        new ClassReader(file.bytes()).accept(node, ClassReader.SKIP_DEBUG);
        Map<String, ClassReferences> methods = new LinkedHashMap<>();
        for (MethodNode method : node.methods) {
            ClassReferences its = references(node, method);
            if (!method.name.startsWith("<") && its.others().stream().allMatch(isThere)) {
                methods.put(method.name + method.desc, its);
            }
        }
        while (methods.values()
                .removeIf(its -> !its.members().stream()
                        .allMatch(each -> !each.owner().equals(node.name)
                                || isField(each) && areThere(isThere, Type.getType(each.descriptor()))
                                || methods.containsKey(each.name() + each.descriptor())))) {
            continue; // what calls those that have gone goes, too
        }
        return new SoundMembers(node.name, isThere, new HashSet<>(methods.keySet()));
    }

    private static boolean isField(Member member) {
        return !member.descriptor().startsWith("(");
    }

    private static ClassReferences references(ClassNode node, MethodNode method) {
        var writer = new ClassWriter(0);
        writer.visit(node.version, Opcodes.ACC_PUBLIC, node.name, null, "java/lang/Object", null);
        method.accept(writer);
        return ClassReferences.of(writer.toByteArray());
    }

    private static boolean areThere(Predicate<String> isThere, Type... types) {
        for (Type each : types) {
            Type element = each.getSort() == Type.ARRAY ? each.getElementType() : each;
            if (element.getSort() == Type.METHOD) {
                if (!areThere(isThere, element.getReturnType()) || !areThere(isThere, element.getArgumentTypes())) {
                    return false;
                }
            } else if (element.getSort() == Type.OBJECT && !isThere.test(element.getInternalName())) {
                return false;
            }
        }
        return true;
    }

    /** Whether the class has a method that does no harm, or a field. */
    boolean has(Member member) {
        return isField(member)
                ? areThere(isThere, Type.getType(member.descriptor()))
                : sound.contains(member.name() + member.descriptor());
    }

    /** Whether a lambda that is made there can be read without an object of the class. */
    boolean canRead(InvokeDynamicInsnNode site) {
        Handle runs = (Handle) site.bsmArgs[1];
        boolean isSound = runs.getOwner().equals(home)
                ? runs.getTag() == Opcodes.H_INVOKESTATIC && sound.contains(runs.getName() + runs.getDesc())
                : isThere.test(runs.getOwner()) && areThere(isThere, Type.getMethodType(runs.getDesc()));
        return isSound && areThere(isThere, Type.getMethodType(site.desc));
    }
}
