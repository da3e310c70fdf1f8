package org.gridspace.weaving;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * The information that the bytecode rewriter ({@link SharedMemoryWeaver}) needs about a referenced class, read from its
 * class file. Immutable.
 *
 * @param superName the name of the superclass; null only for {@link Object}
 * @param fields the fields in class file order
 * @param isSynchronized whether the class declares synchronized instance methods
 * @param hasCustomSerialization whether the class customizes its serialization, so that its fields do not determine the
 *     serialized form
 */
record ClassSummary(
        String name,
        int access,
        @Nullable String superName,
        List<String> interfaces,
        List<Field> fields,
        boolean isSynchronized,
        boolean hasCustomSerialization) {
    private static final Set<String> SERIALIZATION_METHODS = Set.of("writeObject", "writeExternal", "writeReplace");

    private static final int MAJOR_VERSION = 7; // offset of the low byte of the major version

    /**
     * A field of the class.
     *
     * @param signature the generic type of the field, or null if it has none
     */
    record Field(
            String owner,
            String name,
            String descriptor,
            @Nullable String signature,
            int access) {
        /** Returns whether the field is shared between processes, provided that its class is a shared class. */
        boolean isShared() {
            return (access & (Opcodes.ACC_STATIC | Opcodes.ACC_TRANSIENT)) == 0;
        }

        boolean is(int flag) {
            return (access & flag) != 0;
        }
    }

    boolean is(int flag) {
        return (access & flag) != 0;
    }

    static ClassSummary read(byte[] classFile) {
        ClassReader reader = reader(classFile);
        var fields = new ArrayList<Field>();
        var enclosing = new EnclosingInstanceAnalyzer(reader.getClassName());
        var isSynchronized = new AtomicBoolean();
        var hasCustomSerialization = new AtomicBoolean();
        reader.accept(
                new ClassVisitor(Opcodes.ASM9) {
                    @Override
                    public @Nullable FieldVisitor visitField(
                            int access,
                            String name,
                            String descriptor,
                            @Nullable String signature,
                            @Nullable Object value) {
                        boolean isLeftOut = EnclosingInstanceAnalyzer.isEnclosingInstanceField(name, access)
                                && !enclosing.isUsed(reader);
                        int effectiveAccess = isLeftOut ? access | Opcodes.ACC_TRANSIENT : access;
                        fields.add(new Field(reader.getClassName(), name, descriptor, signature, effectiveAccess));
                        return null;
                    }

                    @Override
                    public @Nullable MethodVisitor visitMethod(
                            int access,
                            String name,
                            String descriptor,
                            @Nullable String signature,
                            String @Nullable [] thrown) {
                        boolean excludes =
                                (access & (Opcodes.ACC_SYNCHRONIZED | Opcodes.ACC_STATIC)) == Opcodes.ACC_SYNCHRONIZED;
                        isSynchronized.compareAndSet(false, excludes);
                        hasCustomSerialization.compareAndSet(false, SERIALIZATION_METHODS.contains(name));
                        return null;
                    }
                },
                ClassReader.SKIP_CODE | ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
        return new ClassSummary(
                reader.getClassName(),
                reader.getAccess(),
                reader.getSuperName(),
                List.of(reader.getInterfaces()),
                List.copyOf(fields),
                isSynchronized.get(),
                hasCustomSerialization.get());
    }

    /**
     * Returns a reader for the constant pool and members of a class. This also works for class file versions that are
     * too new to be woven.
     */
    static ClassReader reader(byte[] classFile) {
        if (!isTooNew(classFile)) {
            return new ClassReader(classFile);
        }
        byte[] older = classFile.clone();
        older[MAJOR_VERSION - 1] = 0;
        older[MAJOR_VERSION] = Opcodes.V17;
        return new ClassReader(older);
    }

    /** Returns whether the class file version is newer than the weaver supports. */
    static boolean isTooNew(byte[] classFile) {
        return majorVersion(classFile) > Opcodes.V28;
    }

    static int majorVersion(byte[] classFile) {
        return ((classFile[MAJOR_VERSION - 1] & 0xff) << 8) | (classFile[MAJOR_VERSION] & 0xff);
    }
}
