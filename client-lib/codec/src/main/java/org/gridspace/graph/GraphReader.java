package org.gridspace.graph;

import com.esotericsoftware.kryo.io.Input;
import java.io.IOException;
import java.io.InvalidObjectException;
import java.io.ObjectInputFilter;
import java.io.StreamCorruptedException;
import java.lang.invoke.MethodHandle;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads an object graph that a trusted {@link GraphWriter} wrote, one object at a time. Confined to one thread. */
final class GraphReader {
    private final Input in;
    private final long length;
    private final ReadHooks readHooks;
    private final ClassDescriptorReader classes;
    private final List<@Nullable Object> objects = new ArrayList<>();
    /** Objects that have been allocated but whose content has not been read yet. */
    private final List<UnfilledObject> unfilled = new ArrayList<>();

    private final TableLimit tables = new TableLimit();
    private @Nullable CustomObjectInput custom;
    private @Nullable StaticValueResolver staticValues;

    /** Rejects the table of a JDK collection if it is far larger than the whole stream. */
    private final class TableLimit implements ObjectInputFilter {
        private static final long BASE_ELEMENTS = 1 << 20;
        private static final long ELEMENTS_PER_BYTE = 64;

        private boolean isExempt;

        @Override
        public Status checkInput(FilterInfo info) {
            return isExempt || (info.arrayLength() - BASE_ELEMENTS) / ELEMENTS_PER_BYTE <= length
                    ? Status.ALLOWED
                    : Status.REJECTED;
        }
    }

    private record UnfilledObject(int number, StreamClassDescriptor type, ClassLayout layout, Object object) {}

    /** Placeholder for an object whose class was not found. */
    private record Missing(String type) {}

    /** @param length the number of bytes in the stream, or more if it is not known */
    GraphReader(Input in, long length, ClassLoader loader, ReadHooks readHooks) {
        this.length = length;
        this.in = in;
        this.readHooks = readHooks;
        this.classes = new ClassDescriptorReader(in, loader, readHooks);
    }

    @Nullable
    Object read() throws IOException, ClassNotFoundException {
        StreamTag.checkVersion(in.readByte());
        for (int tag = in.readVarInt(true); tag != StreamTag.END; tag = in.readVarInt(true)) {
            if (tag >= StreamTag.FIRST_CLASS) {
                StreamClassDescriptor type = classes.get(tag - StreamTag.FIRST_CLASS);
                objects.add(type.layout == null ? missing(type) : readComplete(type, type.layout));
            } else {
                readSpecial(tag);
            }
        }
        if (!unfilled.isEmpty()) {
            throw new StreamCorruptedException(
                    "the serialized data is malformed: it has no content for an object of class "
                            + unfilled.get(0).type().name);
        }
        Object root = reference();
        if (custom != null) {
            custom.validate();
        }
        return root;
    }

    private void readSpecial(int tag) throws IOException, ClassNotFoundException {
        switch (tag) {
            case StreamTag.CLASS -> readClass();
            case StreamTag.TEXT -> {
                String text = StringEncoding.read(in);
                readHooks.onText(text);
                objects.add(text);
            }
            case StreamTag.BOX -> objects.add(BoxedPrimitives.read(in));
            case StreamTag.LITERAL -> objects.add(classes.load(StringEncoding.read(in)));
            case StreamTag.REFERENCE -> patchReference();
            case StreamTag.EMPTY -> begin();
            case StreamTag.CONTENT -> fill();
            default ->
                throw new StreamCorruptedException("the serialized data is malformed: unknown stream tag " + tag);
        }
    }

    private void readClass() throws IOException, ClassNotFoundException {
        ClassLayout layout = classes.read(in.readByte()).layout;
        if (layout != null && layout.skipsHooks()) {
            readHooks.onUntrustedClass(layout.type());
        }
    }

    private @Nullable Object reference() throws IOException, ClassNotFoundException {
        Object found = anyReference();
        if (found instanceof Missing missing) {
            throw new ClassNotFoundException(missing.type());
        }
        return found;
    }

    private @Nullable Object anyReference() throws StreamCorruptedException {
        int distance = in.readVarInt(true);
        return distance == 0 ? null : current(objects.get(number(distance)));
    }

    private @Nullable Object current(@Nullable Object read) {
        return staticValues == null ? read : staticValues.current(read);
    }

    private int number(int distance) throws StreamCorruptedException {
        return StreamTag.objectNumber(distance, objects.size());
    }

    private @Nullable Object readComplete(StreamClassDescriptor descriptor, ClassLayout layout)
            throws IOException, ClassNotFoundException {
        Class<?> type = layout.type();
        return switch (descriptor.kind) {
            case ENUM -> descriptor.enumConstant(StringEncoding.read(in));
            case NUMBERS -> PrimitiveArrayEncoding.read(in, type.getComponentType(), length);
            case ARRAY -> readHooks.resolve(array(type));
            case RECORD -> complete(layout, RecordFactory.restore(type, values(descriptor)));
            default -> {
                Object object = layout.empty();
                fill(descriptor, object);
                yield complete(layout, object);
            }
        };
    }

    private Object array(Class<?> type) throws IOException, ClassNotFoundException {
        Object[] array = PrimitiveArrayEncoding.allocateReferences(in, type.getComponentType(), length);
        for (int i = 0; i < array.length; i++) {
            array[i] = reference();
        }
        return array;
    }

    private Map<String, @Nullable Object> values(StreamClassDescriptor descriptor)
            throws IOException, ClassNotFoundException {
        Map<String, @Nullable Object> values = new HashMap<>();
        for (SerializedField slot : descriptor.numbers) {
            values.put(slot.name(), SerializedField.boxed(slot.type(), SerializedField.read(in, slot.type())));
        }
        for (SerializedField slot : descriptor.references) {
            values.put(slot.name(), slot.isKnown() ? reference() : anyReference());
        }
        return values;
    }

    private void fill(StreamClassDescriptor descriptor, Object object) throws IOException, ClassNotFoundException {
        if (descriptor.kind == SerializationKind.CUSTOM || descriptor.kind == SerializationKind.EXTERNAL) {
            fillCustom(descriptor, object);
            return;
        }
        for (SerializedField slot : descriptor.numbers) {
            slot.read(object, in);
        }
        boolean isBegunAnew = descriptor.layout != null && descriptor.layout.isInitializedByConstructor();
        for (SerializedField slot : descriptor.references) {
            if (slot.isKnown()) {
                Object value = reference();
                if (value != null || !isBegunAnew || !slot.isTransient()) {
                    slot.set(object, value);
                }
            } else {
                anyReference();
            }
        }
    }

    private void fillCustom(StreamClassDescriptor descriptor, Object object)
            throws IOException, ClassNotFoundException {
        var content = new WriteObjectData(in, descriptor);
        for (int i = 0; i < content.referenceCount(); i++) {
            content.references().add(reference());
        }
        CustomObjectInput input = custom;
        if (input == null) {
            input = new CustomObjectInput(null);
            input.setObjectInputFilter(tables);
            custom = input;
        }
        // A list of copies announces its size like a table, but allocates none.
        tables.isExempt = descriptor.name.equals("java.util.Collections$CopiesList");
        content.restore(object, input, true);
    }

    /** Resolves an object whose content has been read, and returns the object to use in its place. */
    @SuppressWarnings("ReferenceEquality")
    private @Nullable Object complete(ClassLayout layout, Object object) throws IOException {
        if (object instanceof StaticValue value) {
            if (staticValues == null) {
                staticValues = new StaticValueResolver(classes.loader(), null, readHooks.sharesStaticFields());
            }
            Object resolved = staticValues.resolve(value);
            if (resolved != null && resolved != value.copy) {
                readHooks.onStaticValue(resolved);
            }
            return resolved;
        } else if (object instanceof StandIn standIn) {
            return standIn.original(classes.loader());
        }
        if (layout.type() == Pattern.class) {
            ((Pattern) object)
                    .matcher(""); // force lazy compilation now, because objects that hold the pattern assume that it is
            // compiled
        }
        MethodHandle resolving = layout.resolving();
        Object resolved = resolving == null ? object : HierarchyLevel.replaced(resolving, object);
        return resolved == null ? null : readHooks.resolve(resolved);
    }

    private void begin() throws IOException {
        StreamClassDescriptor descriptor = classes.get(in.readVarInt(true));
        ClassLayout layout = descriptor.layout;
        if (layout == null || !descriptor.kind.canBeEmpty()) {
            throw new InvalidObjectException("cannot allocate an empty instance of " + descriptor.name);
        }
        Object object = layout.empty();
        unfilled.add(new UnfilledObject(objects.size(), descriptor, layout, object));
        objects.add(object);
    }

    private void fill() throws IOException, ClassNotFoundException {
        int number = number(in.readVarInt(true));
        for (UnfilledObject each : unfilled) {
            if (each.number() == number) {
                unfilled.remove(each);
                fill(each.type(), each.object());
                objects.set(number, complete(each.layout(), each.object()));
                return;
            }
        }
        throw new StreamCorruptedException(
                "the serialized data is malformed: it has content for an object that is already complete");
    }

    /** Sets a reference whose target did not exist yet when the referring object was created. */
    private void patchReference() throws IOException, ClassNotFoundException {
        StreamClassDescriptor descriptor = classes.get(in.readVarInt(true));
        int number = number(in.readVarInt(true));
        Object holder = objects.get(number);
        int place = in.readVarInt(true);
        Object value = anyReference();
        if (holder instanceof Missing) {
            return;
        }
        if (value instanceof Missing missing) {
            throw new ClassNotFoundException(missing.type());
        }
        if (holder instanceof Object[] array) {
            array[place] = value;
        } else if (holder == null
                || descriptor.layout == null
                || holder.getClass() != descriptor.layout.type()
                || !descriptor.kind.canBePatched()) {
            throw new StreamCorruptedException(
                    "the serialized data is malformed: it modifies an object that cannot be modified");
        } else {
            descriptor.references[place].set(holder, value);
        }
    }

    private Missing missing(StreamClassDescriptor type) throws StreamCorruptedException {
        switch (type.kind) {
            case ENUM -> StringEncoding.read(in);
            case ARRAY -> skipReferences(in.readVarInt(true));
            case CUSTOM, EXTERNAL -> skipReferences(new WriteObjectData(in, type).referenceCount());
            default -> {
                for (SerializedField slot : type.numbers) {
                    SerializedField.read(in, slot.type());
                }
                skipReferences(type.references.length);
            }
        }
        return new Missing(type.name);
    }

    private void skipReferences(int count) throws StreamCorruptedException {
        for (int i = 0; i < count; i++) {
            anyReference();
        }
    }

    /** Reads the graph, and returns its objects by number, followed by the root. */
    List<@Nullable Object> readAll() throws IOException, ClassNotFoundException {
        objects.add(read());
        for (int i = 0; staticValues != null && i < objects.size(); i++) {
            objects.set(i, current(objects.get(i)));
        }
        return objects;
    }
}
