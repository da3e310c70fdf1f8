package org.gridspace.graph;

import com.esotericsoftware.kryo.io.Input;
import java.io.IOException;
import java.io.InvalidClassException;
import java.io.InvalidObjectException;
import java.io.StreamCorruptedException;
import java.lang.invoke.MethodHandle;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads an object graph from an untrusted writer. It creates only allowed classes, runs only allowed deserialization
 * methods, changes only objects that it has allocated itself, and stays within a {@link ReadBudget}. Confined to one
 * thread.
 */
final class UntrustedGraphReader {
    private static final int HEADER_BYTES = 16;
    private static final int FIELD_BYTES = 8;

    private final Input in;
    private final long length;
    private final AllowedClasses allowed;
    private final ClassDescriptorReader classes;
    private final UntrustedClassChecker checker;
    private final ReadBudget budget;
    private final UntrustedKeyChecker keys;
    private final JdkHookGuard guard;
    private final StaticValueResolver staticValues;
    private final List<@Nullable Object> objects = new ArrayList<>();

    /** The numbers of the classes that the checker has approved. */
    private final BitSet checked = new BitSet();

    /** The numbers of the objects that this reader has allocated and that consist only of fields or elements. */
    private final BitSet patchable = new BitSet();

    /** The classes of the objects whose content has not been read yet, by the number of the object. */
    private final Map<Integer, StreamClassDescriptor> unfilled = new HashMap<>();

    private @Nullable CustomObjectInput custom;

    /** @param length the number of bytes in the stream */
    UntrustedGraphReader(Input in, long length, AllowedClasses allowed) {
        this.in = in;
        this.length = length;
        this.allowed = allowed;
        this.checker = new UntrustedClassChecker(allowed);
        this.classes = new ClassDescriptorReader(in, allowed.loader(), allowed);
        this.budget = new ReadBudget(length, allowed);
        this.keys = new UntrustedKeyChecker(allowed, budget);
        this.guard = new JdkHookGuard(allowed, budget, keys);
        this.staticValues = new StaticValueResolver(allowed.loader(), allowed, false);
    }

    @Nullable
    Object read() throws IOException, ClassNotFoundException {
        StreamTag.checkVersion(in.readByte());
        for (int tag = in.readVarInt(true); tag != StreamTag.END; tag = in.readVarInt(true)) {
            switch (tag) {
                case StreamTag.CLASS -> readClass();
                case StreamTag.TEXT -> objects.add(StringEncoding.read(in));
                case StreamTag.BOX -> objects.add(BoxedPrimitives.read(in));
                case StreamTag.LITERAL -> objects.add(literal());
                case StreamTag.REFERENCE -> patch();
                case StreamTag.EMPTY -> begin();
                case StreamTag.CONTENT -> finish();
                default -> objects.add(object(checkedClass(tag - StreamTag.FIRST_CLASS)));
            }
        }
        if (!unfilled.isEmpty()) {
            throw new StreamCorruptedException("the stream has no content for an object of class "
                    + unfilled.values().iterator().next().name);
        }
        Object root = reference();
        if (custom != null) {
            custom.validate();
        }
        return root;
    }

    /** Reads a class. If it is allowed, so are the types of its fields, whose objects come before its own. */
    private void readClass() throws IOException, ClassNotFoundException {
        int announced = in.readByte();
        if (announced == SerializationKind.PROXY.ordinal()) {
            checker.checkProxy();
        }
        ClassLayout layout = classes.read(announced).layout;
        if (layout != null && !layout.type().isArray()) {
            var unused = allowed.allowsInstances(layout.type());
        }
    }

    private StreamClassDescriptor checkedClass(int number) throws IOException, ClassNotFoundException {
        StreamClassDescriptor descriptor = classes.get(number);
        if (!checked.get(number)) {
            checker.check(descriptor, descriptor.requireLayout());
            checked.set(number);
        }
        return descriptor;
    }

    private Class<?> literal() throws IOException, ClassNotFoundException {
        Class<?> type = classes.load(StringEncoding.read(in));
        checker.checkLiteral(type);
        return type;
    }

    private @Nullable Object reference() throws StreamCorruptedException {
        int distance = in.readVarInt(true);
        return distance == 0
                ? null
                : staticValues.current(objects.get(StreamTag.objectNumber(distance, objects.size())));
    }

    private @Nullable Object object(StreamClassDescriptor descriptor) throws IOException, ClassNotFoundException {
        ClassLayout layout = descriptor.requireLayout();
        Class<?> type = layout.type();
        budget.begin(type);
        return switch (descriptor.kind) {
            case ENUM -> descriptor.enumConstant(StringEncoding.read(in));
            case NUMBERS -> PrimitiveArrayEncoding.read(in, type.getComponentType(), length);
            case ARRAY -> array(type);
            case RECORD -> resolve(layout, RecordFactory.constructUntrusted(type, components(descriptor)));
            default -> {
                Object object = allocate(layout);
                fill(descriptor, object);
                Object resolved = resolve(layout, object);
                patchable.set(
                        objects.size(), resolved == object && layout.kind().canBePatched());
                yield resolved;
            }
        };
    }

    private Object array(Class<?> type) throws IOException {
        Object[] array = PrimitiveArrayEncoding.allocateReferences(in, type.getComponentType(), length);
        for (int i = 0; i < array.length; i++) {
            array[i] = reference();
        }
        patchable.set(objects.size());
        return array;
    }

    private Map<String, @Nullable Object> components(StreamClassDescriptor descriptor) throws IOException {
        Map<String, @Nullable Object> values = new HashMap<>();
        for (SerializedField slot : descriptor.numbers) {
            values.put(slot.name(), SerializedField.boxed(slot.type(), SerializedField.read(in, slot.type())));
        }
        for (SerializedField slot : descriptor.references) {
            values.put(slot.name(), reference());
        }
        return values;
    }

    private Object allocate(ClassLayout layout) throws IOException {
        budget.allocate(HEADER_BYTES + (long) FIELD_BYTES * (layout.numbers().length + layout.references().length));
        boolean skipsConstructor = layout.isInitializedByConstructor() && checker.isLibrary(layout.type());
        return skipsConstructor ? UnsafeAccess.allocate(layout.type()) : layout.empty();
    }

    private void fill(StreamClassDescriptor descriptor, Object object) throws IOException, ClassNotFoundException {
        if (descriptor.kind.canBeEmpty()) {
            fillCustom(descriptor, object);
            return;
        }
        for (SerializedField slot : descriptor.numbers) {
            slot.read(object, in);
        }
        boolean keepsInitialValues = descriptor.requireLayout().isInitializedByConstructor();
        for (SerializedField slot : descriptor.references) {
            Object value = reference();
            if (value != null || !keepsInitialValues || !slot.isTransient()) {
                slot.set(object, value);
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
            input = new CustomObjectInput(budget);
            input.setObjectInputFilter(budget);
            custom = input;
        }
        keys.markIncomplete(object, content.references());
        guard.beforeReading(descriptor, object, content);
        try {
            content.restore(object, input, false);
        } catch (InvalidClassException e) {
            throw budget.isExhausted() ? budget.tooLarge() : e;
        }
        budget.stopClock();
        keys.markComplete(object);
    }

    private @Nullable Object resolve(ClassLayout layout, Object object) throws IOException {
        if (object instanceof StaticValue value) {
            budget.allocate(value.fields.length());
            return staticValues.resolve(value);
        } else if (object instanceof StandIn standIn) {
            standIn.checkUntrusted(allowed);
            if (standIn instanceof Rehashed rehashed) {
                keys.inspect(new ArrayList<>(rehashed.parts()));
            }
            budget.allocate(standIn.allocatedBytes());
            return standIn.original(classes.loader());
        }
        if (object instanceof Pattern pattern) {
            pattern.matcher(""); // compile it now, because objects that hold the pattern assume that it is compiled
        }
        MethodHandle resolving = layout.resolving();
        if (resolving == null) {
            return object;
        }
        guard.beforeResolving(layout, object);
        return HierarchyLevel.replaced(resolving, object);
    }

    private void begin() throws IOException, ClassNotFoundException {
        StreamClassDescriptor descriptor = checkedClass(in.readVarInt(true));
        ClassLayout layout = descriptor.requireLayout();
        if (!descriptor.kind.canBeEmpty() || !layout.kind().canBeEmpty()) {
            throw new InvalidObjectException("cannot allocate an empty instance of " + descriptor.name);
        }
        budget.begin(layout.type());
        Object object = allocate(layout);
        keys.markIncomplete(object, List.of());
        unfilled.put(objects.size(), descriptor);
        objects.add(object);
    }

    private void finish() throws IOException, ClassNotFoundException {
        int number = StreamTag.objectNumber(in.readVarInt(true), objects.size());
        StreamClassDescriptor descriptor = unfilled.remove(number);
        Object object = objects.get(number);
        if (descriptor == null || object == null) {
            throw new StreamCorruptedException("the stream has content for an object that is already complete");
        }
        budget.begin(object.getClass());
        fillCustom(descriptor, object);
        objects.set(number, resolve(descriptor.requireLayout(), object));
    }

    /** Sets a reference whose target did not exist yet when the referring object was created. */
    private void patch() throws IOException, ClassNotFoundException {
        StreamClassDescriptor descriptor = checkedClass(in.readVarInt(true));
        int number = StreamTag.objectNumber(in.readVarInt(true), objects.size());
        Object holder = objects.get(number);
        int place = in.readVarInt(true);
        Object value = reference();
        if (!patchable.get(number)
                || holder == null
                || holder.getClass() != descriptor.requireLayout().type()) {
            throw new StreamCorruptedException("an untrusted worker may change only objects that it has sent");
        }
        if (holder instanceof Object[] array) {
            array[place] = value;
        } else {
            descriptor.references[place].set(holder, value);
        }
    }
}
