package org.gridspace.code;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * A class of the program, parsed into an ASM tree so that its members can be analyzed. Treated as immutable.
 *
 * @param node the class, without stack map frames and debug information
 * @param loader the loader that resolves the classes that this class references
 */
public record ParsedClass(ClassNode node, ClassLoader loader) {
    public static ParsedClass of(ClassFile file) {
        var node = new ClassNode();
        new ClassReader(file.bytes()).accept(node, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
        return new ParsedClass(node, file.loader());
    }

    /** Like {@link #of}, but returns an empty optional if the class cannot be parsed. */
    static Optional<ParsedClass> readable(ClassFile file) {
        try {
            return Optional.of(of(file));
        } catch (IllegalArgumentException e) {
            return Optional.empty(); // The class file version is newer than ASM supports.
        }
    }

    public String name() {
        return node.name;
    }

    @Nullable
    MethodNode method(String name, String descriptor) {
        for (MethodNode method : node.methods) {
            if (method.name.equals(name) && method.desc.equals(descriptor)) {
                return method;
            }
        }
        return null;
    }

    @Nullable
    FieldNode field(String name, String descriptor) {
        for (FieldNode field : node.fields) {
            if (field.name.equals(name) && field.desc.equals(descriptor)) {
                return field;
            }
        }
        return null;
    }
}
