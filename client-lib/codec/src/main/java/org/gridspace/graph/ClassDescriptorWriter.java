package org.gridspace.graph;

import com.esotericsoftware.kryo.io.Output;
import java.util.IdentityHashMap;
import java.util.Map;

/**
 * Writes each class descriptor once. Also writes the objects that refer to no other object: strings, class literals,
 * enum constants and primitive arrays. Confined to one thread.
 */
final class ClassDescriptorWriter {
    private final Output out;
    private final WriteHooks writeHooks;
    private final Map<ClassLayout, Integer> numbers = new IdentityHashMap<>();

    ClassDescriptorWriter(Output out, WriteHooks writeHooks) {
        this.out = out;
        this.writeHooks = writeHooks;
    }

    /** Returns the number of a class in the stream. Writes its descriptor first if necessary. */
    int numberOf(ClassLayout layout) {
        Integer number = numbers.get(layout);
        return number == null ? describe(layout) : number;
    }

    private int describe(ClassLayout layout) {
        Class<?> type = layout.type();
        out.writeVarInt(StreamTag.CLASS, true);
        if (layout.skipsHooks()) {
            out.writeByte(StreamTag.SKIPS_HOOKS);
        }
        out.writeByte(layout.usesCustomSerialization() ? layout.kind().ordinal() : StreamTag.FIELDS_ONLY);
        if (layout.kind() == SerializationKind.PROXY) {
            Class<?>[] interfaces = type.getInterfaces();
            out.writeVarInt(interfaces.length, true);
            for (Class<?> face : interfaces) {
                StringEncoding.write(out, face.getName());
                reportNeeded(face);
            }
        } else {
            StringEncoding.write(out, type.getName());
            reportNeeded(type);
            out.writeVarInt(layout.levels().length, true);
            for (HierarchyLevel level : layout.levels()) {
                describe(level, type);
            }
        }
        int number = numbers.size();
        numbers.put(layout, number);
        return number;
    }

    private void describe(HierarchyLevel level, Class<?> type) {
        Class<?> owner = level.owner();
        StringEncoding.write(out, owner == type ? "" : owner.getName());
        if (owner != type) {
            reportNeeded(owner);
        }
        out.writeVarInt(level.slots().length, true);
        for (SerializedField slot : level.slots()) {
            StringEncoding.write(out, slot.name());
            out.writeByte(slot.isPrimitive() ? slot.type() : 'L');
        }
    }

    /**
     * Writes a string, a class literal, an enum constant or a primitive array. Returns false, and writes nothing, for
     * any other object.
     */
    boolean writeSimple(Object object) {
        if (object instanceof String text) {
            out.writeVarInt(StreamTag.TEXT, true);
            StringEncoding.write(out, text);
        } else if (object instanceof Class<?> literal) {
            out.writeVarInt(StreamTag.LITERAL, true);
            StringEncoding.write(out, literal.getName());
            reportNeeded(literal);
        } else if (object instanceof Enum<?> constant) {
            int type = numberOf(ClassLayout.of(constant.getDeclaringClass()));
            out.writeVarInt(StreamTag.FIRST_CLASS + type, true);
            StringEncoding.write(out, constant.name());
        } else if (object.getClass().isArray()
                && object.getClass().getComponentType().isPrimitive()) {
            int type = numberOf(ClassLayout.of(object.getClass()));
            out.writeVarInt(StreamTag.FIRST_CLASS + type, true);
            PrimitiveArrayEncoding.write(out, object);
        } else {
            return false;
        }
        return true;
    }

    private void reportNeeded(Class<?> type) {
        Class<?> element = type;
        while (element.isArray()) {
            element = element.getComponentType();
        }
        if (!element.isPrimitive() && !StandIn.class.isAssignableFrom(element)) {
            writeHooks.needs(element);
        }
    }
}
