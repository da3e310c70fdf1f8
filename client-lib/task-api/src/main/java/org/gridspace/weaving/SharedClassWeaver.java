package org.gridspace.weaving;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gridspace.weaving.ClassSummary.Field;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Adds field accessors, an empty constructor and the {@code Woven} interface to a shared class. Confined to the weaving
 * of one class.
 */
final class SharedClassWeaver {
    static final String WOVEN = "org/gridspace/task/heap/Woven";
    static final String GET = "gridspace$get$";
    /** Name prefix of the accessors for arrays and collections that are only queried and do not escape. */
    static final String PEEK = "gridspace$peek$";

    static final String SET = "gridspace$set$";
    private static final String HOLLOW = "(Lorg/gridspace/task/heap/Hollow;)V";
    private static final String READ_ANY = "(I)Ljava/lang/Object;";
    private static final String WRITE_ANY = "(ILjava/lang/Object;)V";
    private static final String NAMES = "()Ljava/lang/String;";
    private static final String EXTENDING =
            "(Ljava/lang/String;Ljava/lang/String;Ljava/lang/String;Ljava/lang/String;)Ljava/lang/String;";
    private static final String HEAP_OBJECT = "(L" + ClassHierarchy.HEAP_OBJECT + ";";
    private static final int GENERATED = Opcodes.ACC_PUBLIC | Opcodes.ACC_SYNTHETIC;

    private final ClassNode classNode;
    private final Type type;
    private final List<Field> fields;
    private final int inherited;
    private final SharedFieldRules types;

    SharedClassWeaver(ClassNode classNode, ClassHierarchy hierarchy, SharedFieldRules types) {
        this.classNode = classNode;
        this.type = Type.getObjectType(classNode.name);
        this.fields = hierarchy.sharedFields(classNode.name);
        this.inherited = (int) fields.stream()
                .filter(each -> !each.owner().equals(classNode.name))
                .count();
        this.types = types;
    }

    void weave() {
        for (FieldNode field : classNode.fields) {
            if ((field.access & (Opcodes.ACC_STATIC | Opcodes.ACC_TRANSIENT)) == 0) {
                field.access &= ~Opcodes.ACC_FINAL; // the field is also assigned outside constructors
            }
        }
        classNode.interfaces.add(WOVEN);
        if (classNode.signature != null) {
            classNode.signature += "L" + WOVEN + ";";
        }
        addConstructor();
        for (int number = inherited; number < fields.size(); number++) {
            addReader(fields.get(number), GET, number);
            Type value = Type.getType(fields.get(number).descriptor());
            if (value.getSort() == Type.ARRAY || CollectionReadAnalyzer.isCollection(value)) {
                addReader(fields.get(number), PEEK, number);
            }
            if (!fields.get(number).is(Opcodes.ACC_FINAL)) {
                addWriter(fields.get(number), number);
            }
        }
        addReadAny();
        addWriteAny();
        addNames();
    }

    /** Returns the name of a declared method that conflicts with one that weaving adds, or null if there is none. */
    @Nullable
    String findReservedMethod() {
        for (MethodNode each : classNode.methods) {
            String method = each.name + each.desc;
            if (method.equals("sharedField" + READ_ANY)
                    || method.equals("sharedField" + WRITE_ANY)
                    || method.equals("sharedFields" + NAMES)) {
                return each.name;
            }
        }
        return null;
    }

    private MethodVisitor method(int access, String name, String descriptor) {
        MethodVisitor method = classNode.visitMethod(access, name, descriptor, null, null);
        method.visitCode();
        return method;
    }

    private static void end(MethodVisitor method) {
        method.visitMaxs(0, 0); // computed by the class writer
        method.visitEnd();
    }

    private void addConstructor() {
        MethodVisitor method = method(GENERATED, "<init>", HOLLOW);
        method.visitVarInsn(Opcodes.ALOAD, 0);
        method.visitVarInsn(Opcodes.ALOAD, 1);
        method.visitMethodInsn(Opcodes.INVOKESPECIAL, classNode.superName, "<init>", HOLLOW, false);
        method.visitInsn(Opcodes.RETURN);
        end(method);
    }

    private void addReader(Field field, String prefix, int number) {
        MethodVisitor method = method(
                GENERATED | Opcodes.ACC_STATIC,
                prefix + field.name(),
                "(" + type.getDescriptor() + ")" + field.descriptor());
        emitRefresh(method);
        method.visitVarInsn(Opcodes.ALOAD, 0);
        method.visitFieldInsn(Opcodes.GETFIELD, classNode.name, field.name(), field.descriptor());
        if (field.is(Opcodes.ACC_VOLATILE)) {
            method.visitVarInsn(Opcodes.ALOAD, 0);
            method.visitMethodInsn(
                    Opcodes.INVOKESTATIC, SharedMemoryCalls.OWNER, "readVolatile", HEAP_OBJECT + ")V", false);
        }
        Type value = Type.getType(field.descriptor());
        if (prefix.equals(PEEK) && value.getSort() == Type.ARRAY) {
            emitArrayRefresh(method, value);
        } else if (!types.isImmutableOrShared(value)) {
            var isNull = new Label();
            method.visitVarInsn(Opcodes.ASTORE, 1);
            method.visitVarInsn(Opcodes.ALOAD, 1);
            method.visitJumpInsn(Opcodes.IFNULL, isNull);
            emitNotification(method, prefix.equals(PEEK) ? "asked" : "lent", number);
            method.visitLabel(isNull);
            method.visitFrame(
                    Opcodes.F_NEW, 2, new Object[] {classNode.name, value.getInternalName()}, 0, new Object[0]);
            method.visitVarInsn(Opcodes.ALOAD, 1);
        }
        method.visitInsn(value.getOpcode(Opcodes.IRETURN));
        end(method);
    }

    private void addWriter(Field field, int number) {
        MethodVisitor method = method(
                GENERATED | Opcodes.ACC_STATIC,
                SET + field.name(),
                "(" + type.getDescriptor() + field.descriptor() + ")V");
        boolean isVolatile = field.is(Opcodes.ACC_VOLATILE);
        if (isVolatile) {
            emitNotification(method, "writes", number);
        } else { // otherwise an earlier remote write could be applied between the write and its dirty mark
            emitRefresh(method, Type.getType(field.descriptor()));
        }
        method.visitVarInsn(Opcodes.ALOAD, 0);
        method.visitVarInsn(Type.getType(field.descriptor()).getOpcode(Opcodes.ILOAD), 1);
        method.visitFieldInsn(Opcodes.PUTFIELD, classNode.name, field.name(), field.descriptor());
        emitNotification(method, isVolatile ? "wroteVolatile" : "wrote", number);
        method.visitInsn(Opcodes.RETURN);
        end(method);
    }

    /**
     * Emits code that refreshes the object if it is stale. The check is generated in each accessor so that the JIT
     * compiler profiles it separately for each field.
     */
    private void emitRefresh(MethodVisitor method, Type... arguments) {
        var isFresh = new Label();
        method.visitVarInsn(Opcodes.ALOAD, 0);
        method.visitFieldInsn(Opcodes.GETFIELD, ClassHierarchy.HEAP_OBJECT, "gridspace$old", "Z");
        method.visitJumpInsn(Opcodes.IFEQ, isFresh);
        method.visitVarInsn(Opcodes.ALOAD, 0);
        method.visitMethodInsn(Opcodes.INVOKESTATIC, SharedMemoryCalls.OWNER, "read", HEAP_OBJECT + ")V", false);
        begin(
                method,
                isFresh,
                Stream.of(arguments).map(SharedClassWeaver::frameType).toArray());
    }

    /**
     * Emits code that refreshes the object's arrays if any array has become stale. The array that was read is on the
     * stack.
     */
    private void emitArrayRefresh(MethodVisitor method, Type array) {
        var isKnown = new Label();
        method.visitVarInsn(Opcodes.ALOAD, 0);
        method.visitFieldInsn(Opcodes.GETFIELD, ClassHierarchy.HEAP_OBJECT, "gridspace$looked", "I");
        method.visitFieldInsn(Opcodes.GETSTATIC, SharedMemoryCalls.OWNER, "arrivals", "I");
        method.visitJumpInsn(Opcodes.IF_ICMPEQ, isKnown);
        method.visitVarInsn(Opcodes.ALOAD, 0);
        method.visitMethodInsn(Opcodes.INVOKESTATIC, SharedMemoryCalls.OWNER, "looked", HEAP_OBJECT + ")V", false);
        method.visitLabel(isKnown);
        method.visitFrame(Opcodes.F_NEW, 1, new Object[] {classNode.name}, 1, new Object[] {array.getInternalName()});
    }

    private static Object frameType(Type type) {
        return switch (type.getSort()) {
            case Type.BOOLEAN, Type.BYTE, Type.CHAR, Type.SHORT, Type.INT -> Opcodes.INTEGER;
            case Type.LONG -> Opcodes.LONG;
            case Type.FLOAT -> Opcodes.FLOAT;
            case Type.DOUBLE -> Opcodes.DOUBLE;
            default -> type.getInternalName();
        };
    }

    private static void emitNotification(MethodVisitor method, String what, int number) {
        method.visitVarInsn(Opcodes.ALOAD, 0);
        method.visitLdcInsn(number);
        method.visitMethodInsn(Opcodes.INVOKESTATIC, SharedMemoryCalls.OWNER, what, HEAP_OBJECT + "I)V", false);
    }

    private void addReadAny() {
        MethodVisitor method = method(GENERATED, "sharedField", READ_ANY);
        List<Label> labels = emitFieldSwitch(method, Opcodes.INTEGER);
        for (int i = 0; i < labels.size(); i++) {
            Field field = fields.get(inherited + i);
            begin(method, labels.get(i), Opcodes.INTEGER);
            method.visitVarInsn(Opcodes.ALOAD, 0);
            method.visitFieldInsn(Opcodes.GETFIELD, classNode.name, field.name(), field.descriptor());
            BoxingInstructions.box(method, Type.getType(field.descriptor()));
            method.visitInsn(Opcodes.ARETURN);
        }
        end(method);
    }

    private void addWriteAny() {
        MethodVisitor method = method(GENERATED, "sharedField", WRITE_ANY);
        List<Label> labels = emitFieldSwitch(method, Opcodes.INTEGER, ClassHierarchy.OBJECT);
        for (int i = 0; i < labels.size(); i++) {
            Field field = fields.get(inherited + i);
            begin(method, labels.get(i), Opcodes.INTEGER, ClassHierarchy.OBJECT);
            method.visitVarInsn(Opcodes.ALOAD, 0);
            method.visitVarInsn(Opcodes.ALOAD, 2);
            BoxingInstructions.unbox(method, Type.getType(field.descriptor()));
            method.visitFieldInsn(Opcodes.PUTFIELD, classNode.name, field.name(), field.descriptor());
            method.visitInsn(Opcodes.RETURN);
        }
        end(method);
    }

    /**
     * Emits a switch on the field number in the first argument, and returns a label for each declared field. Other
     * numbers are delegated to the superclass.
     */
    private List<Label> emitFieldSwitch(MethodVisitor method, Object... arguments) {
        var labels = new ArrayList<Label>();
        for (int i = inherited; i < fields.size(); i++) {
            labels.add(new Label());
        }
        if (!labels.isEmpty()) {
            var others = new Label();
            method.visitVarInsn(Opcodes.ILOAD, 1);
            method.visitTableSwitchInsn(inherited, fields.size() - 1, others, labels.toArray(Label[]::new));
            begin(method, others, arguments);
        }
        boolean isRead = arguments.length == 1;
        if (classNode.superName.equals(ClassHierarchy.SHARED_OBJECT)) {
            String failure = "java/lang/IndexOutOfBoundsException";
            method.visitTypeInsn(Opcodes.NEW, failure);
            method.visitInsn(Opcodes.DUP);
            method.visitVarInsn(Opcodes.ILOAD, 1);
            method.visitMethodInsn(Opcodes.INVOKESPECIAL, failure, "<init>", "(I)V", false);
            method.visitInsn(Opcodes.ATHROW);
        } else {
            method.visitVarInsn(Opcodes.ALOAD, 0);
            method.visitVarInsn(Opcodes.ILOAD, 1);
            if (!isRead) {
                method.visitVarInsn(Opcodes.ALOAD, 2);
            }
            method.visitMethodInsn(
                    Opcodes.INVOKESPECIAL, classNode.superName, "sharedField", isRead ? READ_ANY : WRITE_ANY, false);
            method.visitInsn(isRead ? Opcodes.ARETURN : Opcodes.RETURN);
        }
        return labels;
    }

    private void begin(MethodVisitor method, Label label, Object... arguments) {
        var local = new Object[arguments.length + 1];
        local[0] = classNode.name;
        System.arraycopy(arguments, 0, local, 1, arguments.length);
        method.visitLabel(label);
        method.visitFrame(Opcodes.F_NEW, local.length, local, 0, new Object[0]);
    }

    private void addNames() {
        MethodVisitor method = method(GENERATED, "sharedFields", NAMES);
        method.visitLdcInsn(names(fields));
        if (!classNode.superName.equals(ClassHierarchy.SHARED_OBJECT)) {
            method.visitLdcInsn(names(fields.subList(0, inherited)));
            method.visitVarInsn(Opcodes.ALOAD, 0);
            method.visitMethodInsn(Opcodes.INVOKESPECIAL, classNode.superName, "sharedFields", NAMES, false);
            method.visitLdcInsn(classNode.name.replace('/', '.'));
            method.visitMethodInsn(Opcodes.INVOKESTATIC, WOVEN, "extending", EXTENDING, true);
        }
        method.visitInsn(Opcodes.ARETURN);
        end(method);
    }

    private static String names(List<Field> fields) {
        return fields.stream()
                .map(each -> each.owner().replace('/', '.') + "." + each.name() + " " + each.descriptor())
                .collect(Collectors.joining("\n"));
    }
}
