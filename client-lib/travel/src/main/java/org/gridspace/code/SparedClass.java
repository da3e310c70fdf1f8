package org.gridspace.code;

import java.util.List;
import java.util.function.Predicate;
import org.gridspace.code.Initializer.Statement;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * A class of the program as it is in a task's process, where its static fields get the values that they have in the program. Its initializer does there only what makes an enum's constants and the compiler's own fields. For fields whose values can't
 * travel there are methods that do what the initializer did; and others for what it did to the process, such as loading native code. No state.
 */
final class SparedClass {
    /** Begins the names of methods that make a field anew. */
    static final String MAKE = "gridspace$make$";
    /** Begins the names of methods that do something to the process. */
    static final String BEGIN = "gridspace$begin$";

    private static final String SERIAL_VERSION = "serialVersionUID";
    private static final int FIRST_WITH_FRAMES = 50;

    private SparedClass() {}

    /** @param isOthers whether a class, by its internal name, isn't the program's */
    static byte[] of(ClassTree owner, Predicate<String> isOthers) {
        ClassFile file = ClassFile.find(owner.name(), owner.loader());
        if (file == null) {
            throw new IllegalArgumentException("the class file of " + owner.name() + " is gone");
        }
        var node = new ClassNode();
        new ClassReader(file.bytes()).accept(node, ClassReader.EXPAND_FRAMES);
        Initializer initializer = Initializer.of(node);
        if (initializer == null || node.version < FIRST_WITH_FRAMES) {
            return file.bytes();
        }
        keepSerialVersion(node, owner);
        List<FieldNode> filled = node.fields.stream()
                .filter(field -> (field.access & Opcodes.ACC_STATIC) != 0 && !Initializer.isOwn(node, field))
                .toList();
        var spared = new MethodNode(Opcodes.ASM9, Opcodes.ACC_STATIC, Initializer.NAME, "()V", null, null);
        initializer.copy(Initializer.own(node), spared);
        for (FieldNode field : filled) {
            field.access &= ~Opcodes.ACC_FINAL;
            if (field.desc.length() > 1 && initializer.has(Initializer.making(field.name))) {
                add(node, MAKE + field.name, initializer, Initializer.making(field.name));
            }
        }
        int count = 0;
        for (Statement effect : initializer.effects(isOthers)) {
            add(node, BEGIN + count++, initializer, effect::equals);
        }
        node.methods.remove(initializer.code());
        node.methods.add(spared);
        var writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        node.accept(writer);
        return writer.toByteArray();
    }

    private static void add(ClassNode node, String name, Initializer from, Predicate<Statement> which) {
        int access = Opcodes.ACC_PRIVATE | Opcodes.ACC_STATIC | Opcodes.ACC_SYNTHETIC;
        var method = new MethodNode(Opcodes.ASM9, access, name, "()V", null, null);
        from.copy(which, method);
        node.methods.add(method);
    }

    /** What is changed here would change it, if the class doesn't say it itself. */
    private static void keepSerialVersion(ClassNode node, ClassTree owner) {
        Long version = ClassFile.load(owner.name(), owner.loader())
                .map(ClassFile::serialVersion)
                .orElse(null);
        if (version != null && node.fields.stream().noneMatch(field -> field.name.equals(SERIAL_VERSION))) {
            int access = Opcodes.ACC_PRIVATE | Opcodes.ACC_STATIC | Opcodes.ACC_FINAL;
            node.fields.add(new FieldNode(access, SERIAL_VERSION, "J", null, version));
        }
    }
}
