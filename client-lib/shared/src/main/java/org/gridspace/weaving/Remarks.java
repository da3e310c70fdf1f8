package org.gridspace.weaving;

import java.util.LinkedHashSet;
import java.util.Set;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.LineNumberNode;

/** What is to be said about a class, each thing once. Confined to its weaving. */
final class Remarks {
    final Set<String> warnings = new LinkedHashSet<>();
    final Set<String> refusals = new LinkedHashSet<>();
    private final String className;

    Remarks(String internalName) {
        className = internalName.replace('/', '.');
    }

    /** Begins a message about a member: {@code field CLASS.NAME}. */
    String field(String name) {
        return "field " + className + "." + name;
    }

    /** Begins one about a method. */
    String method(String name) {
        return switch (name) {
            case "<init>" -> "the constructor of " + className;
            case "<clinit>" -> "the static initializer of " + className;
            default -> "method " + className + "." + name;
        };
    }

    /** Begins one about an instruction, with its line if that's known. */
    String at(String method, AbstractInsnNode instruction) {
        for (AbstractInsnNode each = instruction; each != null; each = each.getPrevious()) {
            if (each instanceof LineNumberNode line) {
                return method(method) + ", line " + line.line;
            }
        }
        return method(method);
    }
}
