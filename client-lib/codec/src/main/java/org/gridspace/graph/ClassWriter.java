package org.gridspace.graph;

import com.esotericsoftware.kryo.io.Output;
import java.util.IdentityHashMap;
import java.util.Map;

/** Writes what classes are like, each once, and the objects that are known by their class and a few bytes. Confined to one thread. */
final class ClassWriter {
    private final Output out;
    private final Departure departure;
    private final Map<Shape, Integer> numbers = new IdentityHashMap<>();

    ClassWriter(Output out, Departure departure) {
        this.out = out;
        this.departure = departure;
    }

    /** The number of a class, which has been described then. */
    int numberOf(Shape shape) {
        Integer number = numbers.get(shape);
        return number == null ? describe(shape) : number;
    }

    private int describe(Shape shape) {
        Class<?> type = shape.type();
        out.writeVarInt(Tag.CLASS, true);
        out.writeByte(shape.isAsked() ? shape.kind().ordinal() : Tag.SILENT);
        if (shape.kind() == Kind.PROXY) {
            Class<?>[] faces = type.getInterfaces();
            out.writeVarInt(faces.length, true);
            for (Class<?> face : faces) {
                Text.write(out, face.getName());
                tell(face);
            }
        } else {
            Text.write(out, type.getName());
            tell(type);
            out.writeVarInt(shape.levels().length, true);
            for (Level level : shape.levels()) {
                describe(level, type);
            }
        }
        int number = numbers.size();
        numbers.put(shape, number);
        return number;
    }

    private void describe(Level level, Class<?> type) {
        Class<?> owner = level.owner();
        Text.write(out, owner == type ? "" : owner.getName());
        if (owner != type) {
            tell(owner);
        }
        out.writeVarInt(level.slots().length, true);
        for (Slot slot : level.slots()) {
            Text.write(out, slot.name());
            out.writeByte(slot.isNumber() ? slot.type() : 'L');
        }
    }

    /** Whether the object was one of these. */
    boolean writeSimple(Object object) {
        if (object instanceof String text) {
            out.writeVarInt(Tag.TEXT, true);
            Text.write(out, text);
        } else if (object instanceof Class<?> literal) {
            out.writeVarInt(Tag.LITERAL, true);
            Text.write(out, literal.getName());
            tell(literal);
        } else if (object instanceof Enum<?> constant) {
            int type = numberOf(Shape.of(constant.getDeclaringClass()));
            out.writeVarInt(Tag.FIRST_CLASS + type, true);
            Text.write(out, constant.name());
        } else if (object.getClass().isArray()
                && object.getClass().getComponentType().isPrimitive()) {
            int type = numberOf(Shape.of(object.getClass()));
            out.writeVarInt(Tag.FIRST_CLASS + type, true);
            Numbers.write(out, object);
        } else {
            return false;
        }
        return true;
    }

    private void tell(Class<?> type) {
        Class<?> element = type;
        while (element.isArray()) {
            element = element.getComponentType();
        }
        if (!element.isPrimitive() && !StandIn.class.isAssignableFrom(element)) {
            departure.needs(element);
        }
    }
}
