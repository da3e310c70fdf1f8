package org.gridspace.code;

import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * The string constants of a class that may be the names of resources. All are given without a leading slash. Immutable.
 *
 * @param className the internal name of the class
 * @param likely the constants that start with a slash or belong to a class that loads resources
 * @param possible the other constants, which the class may pass to another class that loads resources
 */
public record ResourceReferences(String className, Set<String> likely, Set<String> possible) {
    private static final Set<String> LOOKUPS = Set.of(
            "getResource",
            "getResourceAsStream",
            "getResources",
            "resources",
            "getSystemResource",
            "getSystemResourceAsStream",
            "getSystemResources",
            "getBundle");

    /** Reads a class file. Constants that the class passes to the file API are ignored. Returns null if it is invalid. */
    public static @Nullable ResourceReferences of(byte[] classFile) {
        var node = new ClassNode();
        try {
            new ClassReader(classFile).accept(node, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
        } catch (IllegalArgumentException | IndexOutOfBoundsException | NegativeArraySizeException invalid) {
            return null;
        }
        Set<String> likely = new HashSet<>();
        Set<String> possible = new HashSet<>();
        boolean loadsResources = false;
        for (MethodNode method : node.methods) {
            for (AbstractInsnNode each : method.instructions) {
                loadsResources |= each instanceof MethodInsnNode call && LOOKUPS.contains(call.name);
                if (each instanceof LdcInsnNode constant && constant.cst instanceof String text && !isFileName(each)) {
                    String name = text.replaceFirst("^(classpath:/?|/)", "");
                    (name.equals(text) ? possible : likely).add(name);
                }
            }
        }
        if (loadsResources) {
            likely.addAll(possible);
            possible.clear();
        }
        return new ResourceReferences(node.name, Set.copyOf(likely), Set.copyOf(possible));
    }

    /** Returns whether the first call after a constant goes to the file API. */
    private static boolean isFileName(AbstractInsnNode constant) {
        for (AbstractInsnNode each = constant; each != null; each = each.getNext()) {
            if (each instanceof MethodInsnNode call) {
                return call.owner.startsWith("java/io/File") || call.owner.startsWith("java/nio/file/");
            }
        }
        return false;
    }
}
