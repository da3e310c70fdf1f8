package org.gridspace.graph;

import com.esotericsoftware.kryo.io.Input;
import java.io.Externalizable;
import java.io.IOException;
import java.io.Serializable;
import java.io.StreamCorruptedException;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Holds the data that the {@code writeObject} or {@code writeExternal} methods of one object wrote. Confined to one
 * thread.
 */
final class WriteObjectData {
    private static final List<Class<?>> DERIVED = List.of(StringBuilder.class.getSuperclass(), AbstractMap.class);

    private final StreamClassDescriptor descriptor;
    private final byte[][] data;

    /** For each class in the hierarchy, the index of its first reference; and last, the number of all references. */
    private final int[] starts;

    private final List<@Nullable Object> references = new ArrayList<>();

    /** Reads the primitive data. The caller then reads {@link #referenceCount} references and adds them. */
    WriteObjectData(Input in, StreamClassDescriptor descriptor) throws StreamCorruptedException {
        this.descriptor = descriptor;
        int stages = descriptor.kind == SerializationKind.EXTERNAL ? 1 : descriptor.stages.size();
        data = new byte[stages][];
        starts = new int[stages + 1];
        for (int i = 0; i < stages; i++) {
            data[i] = StringEncoding.bytes(in, StringEncoding.length(in.readVarInt(true)));
            starts[i + 1] = starts[i] + StringEncoding.length(in.readVarInt(true));
            if (starts[i + 1] < 0) {
                throw new StreamCorruptedException(
                        "the serialized data is malformed: too many references in an object of class "
                                + descriptor.name);
            }
        }
    }

    int referenceCount() {
        return starts[data.length];
    }

    /** Returns the modifiable list of all references. */
    List<@Nullable Object> references() {
        return references;
    }

    List<@Nullable Object> referencesOf(int stage) {
        return references.subList(starts[stage], starts[stage + 1]);
    }

    /**
     * Passes the content to the deserialization methods of an object. The non-serializable levels of its hierarchy are
     * read last, because their constructors and the {@code readObject} methods of their subclasses may have changed
     * their fields.
     *
     * @param setsDerivedFields whether the content may set the fields of a JDK superclass that the JDK derives from the
     *     rest of the object and relies on: the buffer of a {@code StringBuilder}, and the cached views of a map
     */
    void restore(Object object, CustomObjectInput input, boolean setsDerivedFields)
            throws IOException, ClassNotFoundException {
        input.begin(object, references);
        if (descriptor.kind == SerializationKind.EXTERNAL) {
            input.begin(object.getClass(), new SerializedField[0], data[0], 0, referenceCount());
            ((Externalizable) object).readExternal(input);
        } else {
            restoreLevels(object, input, true, true);
            restoreLevels(object, input, false, setsDerivedFields);
        }
        input.end();
    }

    private void restoreLevels(Object object, CustomObjectInput input, boolean areSerializable, boolean setsDerived)
            throws IOException, ClassNotFoundException {
        for (int i = 0; i < data.length; i++) {
            StreamClassDescriptor.StreamLevel stage = descriptor.stages.get(i);
            HierarchyLevel level = stage.level();
            if (level == null || Serializable.class.isAssignableFrom(level.owner()) != areSerializable) {
                continue;
            }
            if (setsDerived || !DERIVED.contains(level.owner())) {
                input.begin(level.owner(), stage.slots(), data[i], starts[i], starts[i + 1] - starts[i]);
                level.read(object, input);
            }
        }
    }
}
