package org.gridspace.weaving;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Comparator;
import java.util.List;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Computes the default {@code serialVersionUID} of a class, as defined in section 4.6 of the Java Object Serialization
 * Specification. Stateless.
 */
final class DefaultSerialVersionUid {
    private static final String NAME = "serialVersionUID";
    private static final int CLASS_MODIFIERS =
            Opcodes.ACC_PUBLIC | Opcodes.ACC_FINAL | Opcodes.ACC_INTERFACE | Opcodes.ACC_ABSTRACT;
    private static final int FIELD_MODIFIERS = Opcodes.ACC_PUBLIC
            | Opcodes.ACC_PRIVATE
            | Opcodes.ACC_PROTECTED
            | Opcodes.ACC_STATIC
            | Opcodes.ACC_FINAL
            | Opcodes.ACC_VOLATILE
            | Opcodes.ACC_TRANSIENT;
    private static final int METHOD_MODIFIERS = Opcodes.ACC_PUBLIC
            | Opcodes.ACC_PRIVATE
            | Opcodes.ACC_PROTECTED
            | Opcodes.ACC_STATIC
            | Opcodes.ACC_FINAL
            | Opcodes.ACC_SYNCHRONIZED
            | Opcodes.ACC_NATIVE
            | Opcodes.ACC_ABSTRACT
            | Opcodes.ACC_STRICT;

    private DefaultSerialVersionUid() {}

    /**
     * Adds an explicit {@code serialVersionUID} to a class that has none, so that weaving does not change the value.
     */
    static void preserve(ClassNode classNode) {
        if (classNode.fields.stream().noneMatch(each -> each.name.equals(NAME))) {
            int access = Opcodes.ACC_PRIVATE | Opcodes.ACC_STATIC | Opcodes.ACC_FINAL | Opcodes.ACC_SYNTHETIC;
            classNode.fields.add(new FieldNode(access, NAME, "J", null, of(classNode)));
        }
    }

    static long of(ClassNode classNode) {
        var bytes = new ByteArrayOutputStream();
        try (var out = new DataOutputStream(bytes)) {
            write(classNode, out);
            byte[] hash = MessageDigest.getInstance("SHA-1").digest(bytes.toByteArray());
            long version = 0;
            for (int i = Long.BYTES - 1; i >= 0; i--) {
                version = (version << Byte.SIZE) | (hash[i] & 0xff);
            }
            return version;
        } catch (IOException e) {
            throw new UncheckedIOException(e); // cannot happen: the stream is in memory
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e); // cannot happen: every JDK supports SHA-1
        }
    }

    private static void write(ClassNode classNode, DataOutputStream out) throws IOException {
        out.writeUTF(classNode.name.replace('/', '.'));
        out.writeInt(access(classNode) & CLASS_MODIFIERS);
        for (String each : classNode.interfaces.stream().sorted().toList()) {
            out.writeUTF(each.replace('/', '.'));
        }
        List<FieldNode> fields = classNode.fields.stream()
                .filter(each -> (each.access & Opcodes.ACC_PRIVATE) == 0
                        || (each.access & (Opcodes.ACC_STATIC | Opcodes.ACC_TRANSIENT)) == 0)
                .sorted(Comparator.comparing(each -> each.name))
                .toList();
        for (FieldNode each : fields) {
            write(out, each.name, each.access & FIELD_MODIFIERS, each.desc);
        }
        if (classNode.methods.stream().anyMatch(each -> each.name.equals("<clinit>"))) {
            write(out, "<clinit>", Opcodes.ACC_STATIC, "()V");
        }
        writeMethods(classNode, out, true);
        writeMethods(classNode, out, false);
    }

    private static void writeMethods(ClassNode classNode, DataOutputStream out, boolean constructors)
            throws IOException {
        List<MethodNode> methods = classNode.methods.stream()
                .filter(each -> each.name.equals("<init>") == constructors)
                .filter(each -> !each.name.equals("<clinit>") && (each.access & Opcodes.ACC_PRIVATE) == 0)
                .sorted(Comparator.comparing((MethodNode each) -> each.name).thenComparing(each -> each.desc))
                .toList();
        for (MethodNode each : methods) {
            write(out, each.name, each.access & METHOD_MODIFIERS, each.desc.replace('/', '.'));
        }
    }

    private static void write(DataOutputStream out, String name, int access, String type) throws IOException {
        out.writeUTF(name);
        out.writeInt(access);
        out.writeUTF(type);
    }

    /** Returns the modifiers of a class. Those of a nested class are stored in the {@code InnerClasses} attribute. */
    private static int access(ClassNode classNode) {
        return classNode.innerClasses.stream()
                .filter(each -> each.name.equals(classNode.name))
                .map(each -> each.access)
                .findFirst()
                .orElse(classNode.access);
    }
}
