package org.gridspace.code;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * The classes and members that one class file references, by internal name ({@code java/util/List}).
 *
 * <p>The constant pool lists everything that code can link to: the classes used by instructions, by the nest, record
 * and sealed attributes, and as outer or inner classes; the descriptors of the fields and methods used; and the
 * arguments of bootstrap methods. The descriptors of declared members appear there only as plain text, so they are read
 * from the members. Classes that appear only in annotations, generic signatures or debug tables are ignored, because
 * the JVM runs without them.
 *
 * @param name the name of the class itself
 * @param major the class file version, for example 61 for Java 17
 * @param supertypes the superclass and interfaces, without which the class cannot be loaded
 * @param enclosingClasses the enclosing classes and the nest host
 * @param others all other referenced classes
 * @param members the fields and methods that the code uses, including the class's own
 */
public record ClassReferences(
        String name,
        int major,
        Set<String> supertypes,
        Set<String> enclosingClasses,
        Set<String> others,
        Set<Member> members) {
    private static final int CONSTANT_CLASS = 7;
    private static final int CONSTANT_FIELD = 9;
    private static final int CONSTANT_METHOD = 10;
    private static final int CONSTANT_INTERFACE_METHOD = 11;
    private static final int CONSTANT_NAME_AND_TYPE = 12;
    private static final int CONSTANT_METHOD_TYPE = 16;
    private static final int MAJOR_OFFSET = 6;

    /**
     * A reference to a field or method. The declaring class may be a supertype of the owner.
     *
     * @param owner the class in which the lookup starts
     * @param name the name of the field or method
     * @param descriptor the field or method descriptor
     */
    public record Member(String owner, String name, String descriptor) {}

    /**
     * Reads the references of a class file.
     *
     * @throws IllegalArgumentException if the bytes are not a class file, or its version is newer than ASM supports
     */
    public static ClassReferences of(byte[] classFile) {
        try {
            return read(new ClassReader(classFile));
        } catch (ArrayIndexOutOfBoundsException e) {
            throw new IllegalArgumentException("cannot analyze a class of the task: the data is not a class file", e);
        }
    }

    private static ClassReferences read(ClassReader reader) {
        Set<String> supertypes = new LinkedHashSet<>();
        if (reader.getSuperName() != null) {
            supertypes.add(reader.getSuperName());
        }
        supertypes.addAll(List.of(reader.getInterfaces()));
        var references = new ClassReferences(
                reader.getClassName(),
                reader.readUnsignedShort(MAJOR_OFFSET),
                supertypes,
                new LinkedHashSet<>(),
                new LinkedHashSet<>(),
                new LinkedHashSet<>());
        references.addConstants(reader);
        reader.accept(
                references.new Declarations(),
                ClassReader.SKIP_CODE | ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
        references.others.removeAll(supertypes);
        references.others.removeAll(references.enclosingClasses);
        references.others.remove(reader.getClassName());
        return references;
    }

    private void addConstants(ClassReader reader) {
        char[] buffer = new char[reader.getMaxStringLength()];
        for (int i = 1; i < reader.getItemCount(); i++) {
            int item = reader.getItem(i);
            if (item == 0) {
                continue; // The second slot of a long or double constant.
            }
            switch (reader.readByte(item - 1)) {
                case CONSTANT_CLASS -> addClass(reader.readUTF8(item, buffer));
                case CONSTANT_NAME_AND_TYPE -> addDescriptor(reader.readUTF8(item + 2, buffer));
                case CONSTANT_METHOD_TYPE -> addDescriptor(reader.readUTF8(item, buffer));
                case CONSTANT_FIELD, CONSTANT_METHOD, CONSTANT_INTERFACE_METHOD -> {
                    int nameAndType = reader.getItem(reader.readUnsignedShort(item + 2));
                    members.add(new Member(
                            reader.readClass(item, buffer),
                            reader.readUTF8(nameAndType, buffer),
                            reader.readUTF8(nameAndType + 2, buffer)));
                }
                default -> {
                    // This kind of constant references no class.
                }
            }
        }
    }

    private void addClass(String name) {
        if (name.startsWith("[")) {
            addDescriptor(name);
        } else {
            others.add(name);
        }
    }

    /** Adds each {@code Lname;} of a field or method descriptor. */
    private void addDescriptor(String descriptor) {
        int at = 0;
        while (at < descriptor.length()) {
            if (descriptor.charAt(at) == 'L') {
                int end = descriptor.indexOf(';', at);
                others.add(descriptor.substring(at + 1, end));
                at = end;
            }
            at++;
        }
    }

    /** Collects the references that cannot be read from the constant pool alone. */
    private final class Declarations extends ClassVisitor {
        Declarations() {
            super(Opcodes.ASM9);
        }

        @Override
        public void visitNestHost(String host) {
            enclosingClasses.add(host);
        }

        @Override
        public void visitOuterClass(String owner, @Nullable String method, @Nullable String descriptor) {
            enclosingClasses.add(owner);
        }

        @Override
        public void visitInnerClass(String inner, @Nullable String outer, @Nullable String simple, int access) {
            if (inner.equals(name) && outer != null) {
                enclosingClasses.add(outer);
            }
        }

        @Override
        public @Nullable FieldVisitor visitField(
                int access, String field, String descriptor, @Nullable String signature, @Nullable Object value) {
            addDescriptor(descriptor);
            return null;
        }

        @Override
        public @Nullable MethodVisitor visitMethod(
                int access,
                String method,
                String descriptor,
                @Nullable String signature,
                String @Nullable [] exceptions) {
            addDescriptor(descriptor);
            return null;
        }
    }
}
