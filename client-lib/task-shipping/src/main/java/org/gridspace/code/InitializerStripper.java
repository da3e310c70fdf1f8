package org.gridspace.code;

import java.util.List;
import java.util.function.Predicate;
import org.gridspace.code.StaticInitializer.Statement;
import org.gridspace.travel.RewrittenClasses;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Rewrites a class of the program so that, in the sandbox, its static fields receive the master's values instead of
 * being initialized again. The rewritten static initializer creates only enum constants, synthetic fields and
 * {@linkplain SingletonInitialization self-resolving singletons}. The rest
 * of the original initializer moves to separate methods: one for each field, which recreates a value that cannot be
 * serialized, and one for each side effect on the process, such as loading native code. Stateless.
 */
final class InitializerStripper {
    /** Name prefix of the methods that recreate the value of a field. */
    static final String RECREATE_PREFIX = "gridspace$make$";
    /** Name prefix of the methods that repeat a side effect on the process. */
    static final String SIDE_EFFECT_PREFIX = "gridspace$begin$";

    private static final String SERIAL_VERSION = "serialVersionUID";
    private static final int FIRST_WITH_FRAMES = 50;

    private InitializerStripper() {}

    /**
     * Returns the rewritten class file.
     *
     * @param isExternal tests whether a class, given by internal name, is outside the program
     */
    static byte[] of(ParsedClass owner, Predicate<String> isExternal) {
        return rewrite(owner, isExternal, false);
    }

    /**
     * Returns a rewritten class file that also contains the original initializer, and chooses between the two when it is
     * initialized; see {@link RewrittenClasses#INITIALIZE}. Either way, a later task can set its fields.
     */
    static byte[] withBothInitializers(ParsedClass owner, Predicate<String> isExternal) {
        return rewrite(owner, isExternal, true);
    }

    static ClassFile original(ParsedClass owner) {
        ClassFile file = GeneratedClasses.find(owner.name(), owner.loader());
        if (file == null) {
            throw new IllegalArgumentException(
                    "the class file of " + owner.name() + " no longer exists; restart the program after rebuilding it");
        }
        return file;
    }

    private static byte[] rewrite(ParsedClass owner, Predicate<String> isExternal, boolean keepsOriginal) {
        ClassFile file = original(owner);
        var node = new ClassNode();
        new ClassReader(file.bytes()).accept(node, ClassReader.EXPAND_FRAMES);
        StaticInitializer initializer = StaticInitializer.of(node);
        if (initializer == null || node.version < FIRST_WITH_FRAMES) {
            return file.bytes();
        }
        keepSerialVersion(node, owner);
        List<FieldNode> shippedFields = node.fields.stream()
                .filter(field ->
                        (field.access & Opcodes.ACC_STATIC) != 0 && !StaticInitializer.isSelfInitialized(node, field))
                .toList();
        var stripped = new MethodNode(Opcodes.ASM9, Opcodes.ACC_STATIC, StaticInitializer.NAME, "()V", null, null);
        initializer.copy(StaticInitializer.own(node).or(SingletonInitialization.of(owner, initializer)), stripped);
        for (FieldNode field : shippedFields) {
            field.access &= ~Opcodes.ACC_FINAL;
            if (field.desc.length() > 1 && initializer.has(StaticInitializer.initializing(field.name))) {
                add(node, RECREATE_PREFIX + field.name, initializer, StaticInitializer.initializing(field.name));
            }
        }
        int count = 0;
        for (Statement effect : initializer.sideEffects(isExternal)) {
            add(node, SIDE_EFFECT_PREFIX + count++, initializer, effect::equals);
        }
        if (keepsOriginal) {
            prependChoice(node.name, stripped, initializer.code());
        } else {
            node.methods.remove(initializer.code());
            node.methods.add(stripped);
        }
        var writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        node.accept(writer);
        return writer.toByteArray();
    }

    private static void prependChoice(String owner, MethodNode stripped, MethodNode original) {
        var start = new MethodNode(Opcodes.ASM9);
        var originalStart = new Label();
        start.visitLdcInsn(Type.getObjectType(owner));
        start.visitLdcInsn("/" + RewrittenClasses.INITIALIZE + owner);
        start.visitMethodInsn(
                Opcodes.INVOKEVIRTUAL,
                "java/lang/Class",
                "getResourceAsStream",
                "(Ljava/lang/String;)Ljava/io/InputStream;",
                false);
        start.visitJumpInsn(Opcodes.IFNONNULL, originalStart);
        start.instructions.add(stripped.instructions);
        start.visitLabel(originalStart);
        start.visitFrame(Opcodes.F_NEW, 0, new Object[0], 0, new Object[0]);
        start.visitInsn(Opcodes.NOP); // Keeps two stack map frames from having the same offset.
        original.instructions.insert(start.instructions);
        original.tryCatchBlocks.addAll(stripped.tryCatchBlocks);
    }

    private static void add(ClassNode node, String name, StaticInitializer from, Predicate<Statement> which) {
        int access = Opcodes.ACC_PRIVATE | Opcodes.ACC_STATIC | Opcodes.ACC_SYNTHETIC;
        var method = new MethodNode(Opcodes.ASM9, access, name, "()V", null, null);
        from.copy(which, method);
        node.methods.add(method);
    }

    /** Declares the original default {@code serialVersionUID} explicitly, because the rewrite would change it. */
    private static void keepSerialVersion(ClassNode node, ParsedClass owner) {
        Long version = ClassFile.load(owner.name(), owner.loader())
                .map(ClassFile::serialVersion)
                .orElse(null);
        if (version != null && node.fields.stream().noneMatch(field -> field.name.equals(SERIAL_VERSION))) {
            int access = Opcodes.ACC_PRIVATE | Opcodes.ACC_STATIC | Opcodes.ACC_FINAL;
            node.fields.add(new FieldNode(access, SERIAL_VERSION, "J", null, version));
        }
    }
}
