package org.gridspace.code.stored;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InvalidClassException;
import java.io.ObjectInputFilter;
import java.io.ObjectOutputStream;
import java.io.ObjectStreamClass;
import java.io.ObjectStreamField;
import java.lang.invoke.MethodType;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.gridspace.codec.ClassFilterInfo;
import org.gridspace.codec.DeclaredChanges;
import org.gridspace.graph.ChangedFields;
import org.gridspace.graph.ClassLayout;
import org.gridspace.travel.LoaderObjectInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads Java serialization data that another version of its classes may have written. It applies their
 * {@link DeclaredChanges}, and refuses the changes for which Java would drop a value. Needs a filter. Confined to one thread.
 */
class ChangedClassInput extends LoaderObjectInputStream {
    private final byte[] bytes;
    private final ByteArrayInputStream source;
    /** The class whose superclass is described next, or null. */
    private @Nullable Class<?> subclass;

    ChangedClassInput(byte[] bytes, ClassLoader loader) throws IOException {
        var source = new ByteArrayInputStream(bytes);
        super(source, loader);
        this.bytes = bytes;
        this.source = source;
    }

    @Override
    protected ObjectStreamClass readClassDescriptor() throws IOException, ClassNotFoundException {
        int start = bytes.length - source.available();
        ObjectStreamClass stored = super.readClassDescriptor();
        int superclassTag = bytes.length - source.available() + 1; // follows the empty annotation of the class
        Class<?> type = allowedClass(stored);
        Class<?> below = subclass;
        boolean hasSuperclass = superclassTag < bytes.length && bytes[superclassTag] == TC_CLASSDESC;
        subclass = !hasSuperclass ? null : below == null ? type : below;
        if (below != null && (type == null || !type.isAssignableFrom(below))) {
            var unused = DeclaredChanges.localNames(below, names(stored), List.of());
            return stored;
        } else if (type == null || ClassLayout.isJdk(type) || stored.getFields().length == 0) {
            return stored;
        }
        List<String> names = localNames(type, stored);
        return names.equals(names(stored)) ? stored : renamed(stored, names, start);
    }

    /** Returns null for a class that the stream will not create, because inspecting a class initializes it. */
    private @Nullable Class<?> allowedClass(ObjectStreamClass stored) throws IOException {
        try {
            Class<?> type = resolveClass(stored);
            var status = getObjectInputFilter().checkInput(new ClassFilterInfo(type));
            return status == ObjectInputFilter.Status.ALLOWED ? type : null;
        } catch (ClassNotFoundException e) {
            return null; // not an error yet: the object may belong to a removed field
        }
    }

    private static List<String> localNames(Class<?> type, ObjectStreamClass stored) throws InvalidClassException {
        ObjectStreamClass local = ObjectStreamClass.lookup(type);
        if (local == null || !type.isRecord() && local.getSerialVersionUID() != stored.getSerialVersionUID()) {
            throw new InvalidClassException(
                    type.getName(),
                    "the class has changed; to read the stored value, it must be Serializable and declare"
                            + " static final long serialVersionUID = " + stored.getSerialVersionUID() + "L");
        }
        List<String> names = DeclaredChanges.localNames(type, names(stored), names(local));
        ObjectStreamField[] fields = stored.getFields();
        for (int i = 0; i < fields.length; i++) {
            ObjectStreamField field = local.getField(names.get(i));
            if (field != null && !fits(type, fields[i], field)) {
                throw ChangedFields.retyped(type, field.getName());
            }
        }
        return names;
    }

    /** Java checks the value of a reference field itself, but does not name the field if it belongs to a record. */
    private static boolean fits(Class<?> type, ObjectStreamField stored, ObjectStreamField local) {
        if (stored.isPrimitive() || local.isPrimitive()) {
            return stored.getTypeCode() == local.getTypeCode();
        } else if (!type.isRecord() || stored.getTypeString().equals(local.getTypeString())) {
            return true;
        }
        try {
            var getter = MethodType.fromMethodDescriptorString("()" + stored.getTypeString(), type.getClassLoader());
            return local.getType().isAssignableFrom(getter.returnType());
        } catch (TypeNotPresentException e) {
            return false;
        }
    }

    private static List<String> names(ObjectStreamClass description) {
        return Arrays.stream(description.getFields())
                .map(ObjectStreamField::getName)
                .toList();
    }

    /** Gives the fields of a descriptor other names. Only a stream can create a descriptor. */
    private ObjectStreamClass renamed(ObjectStreamClass stored, List<String> names, int start)
            throws IOException, ClassNotFoundException {
        var stream = new ByteArrayOutputStream();
        var out = new ObjectOutputStream(stream);
        int name = Character.BYTES + ByteBuffer.wrap(bytes).getChar(start);
        out.write(bytes, start, name + Long.BYTES + Byte.BYTES + Short.BYTES); // version, flags and field count
        ObjectStreamField[] fields = stored.getFields();
        for (int i = 0; i < fields.length; i++) {
            out.writeByte(fields[i].getTypeCode());
            out.writeUTF(names.get(i));
            if (!fields[i].isPrimitive()) {
                out.writeByte(TC_STRING);
                out.writeUTF(fields[i].getTypeString());
            }
        }
        out.flush();
        try (var in = new ChangedClassInput(stream.toByteArray(), loader)) {
            return in.readUnchangedDescriptor();
        }
    }

    private ObjectStreamClass readUnchangedDescriptor() throws IOException, ClassNotFoundException {
        return super.readClassDescriptor();
    }
}
