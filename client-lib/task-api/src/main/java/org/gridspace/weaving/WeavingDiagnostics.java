package org.gridspace.weaving;

import java.util.LinkedHashSet;
import java.util.Set;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.LineNumberNode;

/**
 * Collects the warnings and errors that occur while the bytecode of one class is rewritten (woven), without duplicates.
 * Confined to the weaving of that class.
 */
final class WeavingDiagnostics {
    final Set<String> warnings = new LinkedHashSet<>();
    final Set<String> refusals = new LinkedHashSet<>();
    private final String className;

    WeavingDiagnostics(String internalName) {
        className = internalName.replace('/', '.');
    }

    /** Returns the start of a message about a field: {@code field CLASS.NAME}. */
    String field(String name) {
        return "field " + className + "." + name;
    }

    /** Returns the start of a message about a method. */
    String method(String name) {
        return switch (name) {
            case "<init>" -> "the constructor of " + className;
            case "<clinit>" -> "the static initializer of " + className;
            default -> "method " + className + "." + name;
        };
    }

    /** Returns the start of a message about an instruction, including its line number if known. */
    String at(String method, AbstractInsnNode instruction) {
        for (AbstractInsnNode each = instruction; each != null; each = each.getPrevious()) {
            if (each instanceof LineNumberNode line) {
                return method(method) + ", line " + line.line;
            }
        }
        return method(method);
    }
}
