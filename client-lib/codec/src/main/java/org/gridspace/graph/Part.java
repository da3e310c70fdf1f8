package org.gridspace.graph;

import com.esotericsoftware.kryo.io.Output;
import java.io.Externalizable;
import java.io.IOException;
import java.io.Serializable;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An object on its way, with what it refers to. Confined to one thread. */
final class Part {
    private static final @Nullable Object[] NOTHING = {};
    private static final String SYNCHRONIZED = "java.util.Collections$Synchronized";

    /** Its number among the objects of the graph. */
    final int key;

    final Object object;
    final Shape shape;
    /** What it refers to, in the order of its fields, or as it says. */
    @Nullable
    Object[] references = NOTHING;
    /** The numbers of these, as far as they have been looked at. */
    int[] keys;

    int next;
    /** What it writes itself. */
    private @Nullable Output data;
    /** Where the bytes of each of its classes end, and its references. */
    private int[] ends = {};

    Part(int key, Object object, Shape shape, Departure departure) throws IOException {
        this.key = key;
        this.object = object;
        this.shape = shape;
        switch (shape.kind()) {
            case ARRAY -> references = (Object[]) object;
            case CUSTOM -> ask();
            case EXTERNAL -> askExternal((Externalizable) object);
            default -> references = fields(object, shape, departure);
        }
        this.keys = new int[references.length];
    }

    private static @Nullable Object[] fields(Object object, Shape shape, Departure departure) {
        Slot[] slots = shape.references();
        if (slots.length == 0) {
            return NOTHING;
        }
        @Nullable Object[] values = new @Nullable Object[slots.length];
        for (int i = 0; i < slots.length; i++) {
            values[i] = departure.takes(object, slots[i].owner(), slots[i].name()) ? slots[i].get(object) : null;
        }
        return values;
    }

    private void ask() throws IOException {
        CustomOutput out = new CustomOutput(object);
        Level[] levels = shape.levels();
        ends = new int[2 * levels.length];
        for (int i = 0; i < levels.length; i++) {
            out.begin(levels[i].slots());
            levels[i].write(object, out);
            end(i, out);
        }
        take(out);
    }

    private void askExternal(Externalizable external) throws IOException {
        CustomOutput out = new CustomOutput(object);
        ends = new int[2];
        external.writeExternal(out);
        end(0, out);
        take(out);
    }

    private void end(int level, CustomOutput out) {
        ends[2 * level] = out.data().position();
        ends[2 * level + 1] = out.references().size();
    }

    private void take(CustomOutput out) {
        List<@Nullable Object> said = out.references();
        references = said.isEmpty() ? NOTHING : said.toArray();
        data = out.data();
    }

    /** What is to be held while its content is looked at; null for nothing. */
    @Nullable
    Object lock() {
        if (shape.kind() != Kind.CUSTOM || !shape.type().getName().startsWith(SYNCHRONIZED)) {
            return null;
        }
        for (Slot slot : shape.references()) {
            if (slot.name().equals("mutex")) {
                return slot.get(object);
            }
        }
        return null;
    }

    /** Whether that could be what has been looked at last. */
    boolean mayHold(Object value) {
        return switch (shape.kind()) {
            case FIELDS, RECORD -> shape.references()[next - 1].takes(value);
            case ARRAY -> shape.type().getComponentType().isInstance(value);
            default -> true;
        };
    }

    /** Whether the object can do without what has been looked at last. */
    boolean mayDrop(Departure departure) {
        if (next > 0 && shape.kind() == Kind.FIELDS) {
            Slot last = shape.references()[next - 1];
            if (last.isTransient() || !departure.isNeeded(object, last.owner(), last.name())) {
                return true;
            }
        }
        if (!(object instanceof Serializable) || next == 0) {
            return false;
        }
        Class<?> owner = Object.class;
        if (shape.kind() == Kind.FIELDS) {
            owner = shape.references()[next - 1].owner();
        } else if (shape.kind() == Kind.CUSTOM) {
            int level = 0;
            while (ends[2 * level + 1] < next) {
                level++;
            }
            owner = shape.levels()[level].owner();
        }
        return owner != Object.class && !Serializable.class.isAssignableFrom(owner);
    }

    /** What isn't a reference. */
    void writeData(Output out) {
        if (data == null) {
            for (Slot slot : shape.numbers()) {
                slot.write(object, out);
            }
            return;
        }
        int dataEnd = 0;
        int referencesEnd = 0;
        for (int i = 0; i < ends.length; i += 2) {
            out.writeVarInt(ends[i] - dataEnd, true);
            out.writeBytes(data.getBuffer(), dataEnd, ends[i] - dataEnd);
            out.writeVarInt(ends[i + 1] - referencesEnd, true);
            dataEnd = ends[i];
            referencesEnd = ends[i + 1];
        }
    }
}
