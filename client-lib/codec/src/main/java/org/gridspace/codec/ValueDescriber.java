package org.gridspace.codec;

import com.esotericsoftware.kryo.KryoException;
import java.lang.reflect.Array;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Builds the description of an encoded value without loading or instantiating application classes. Use one instance per
 * value.
 */
final class ValueDescriber {
    /** Maximum number of bytes shown for a byte array. */
    static final int SHOWN_BYTES = 256;

    private static final ValueDescription SKIPPED = new ValueDescription.Simple("");

    private final ValueReader in;
    private final Observer observer;
    private boolean isSkipping;
    private ScopedNames names;

    /** Receives the parts of an encoding that a description omits. */
    interface Observer {
        Observer NONE = new Observer() {};

        default void onTag(int tag) {}

        default void onConstant(ValueDescription.Constant constant, int ordinal) {}
    }

    private ValueDescriber(byte[] value, Observer observer) {
        this(new ValueReader(value, new ClassResolver(new AllowList(null), null)), new ScopedNames(), observer);
    }

    private ValueDescriber(ValueReader in, ScopedNames names, Observer observer) {
        this.in = in;
        this.names = names;
        this.observer = observer;
    }

    /** Consumes the next value of a reader, and adds the class names that it defines to the reader's scope. */
    static void skip(ValueReader in, ScopedNames names) throws UnreadableValue {
        var describer = new ValueDescriber(in, names, Observer.NONE);
        describer.isSkipping = true;
        describer.value();
    }

    static ValueDescription describe(byte[] encoded) throws UnreadableValue {
        return describe(encoded, Observer.NONE);
    }

    static ValueDescription describe(byte[] encoded, Observer observer) throws UnreadableValue {
        try {
            byte[] value = ValueBounds.value(encoded);
            var describer = new ValueDescriber(value, observer);
            ValueDescription described = describer.value();
            if (isNull(described) || describer.in.position() != value.length) {
                throw UnreadableValue.malformed("a field must contain exactly one value");
            }
            return described;
        } catch (KryoException e) {
            throw new UnreadableValue("malformed encoded value: truncated", e);
        } catch (RuntimeException e) { // for example, a number that is out of range
            throw new UnreadableValue("malformed encoded value: " + e.getMessage(), e);
        }
    }

    /** Returns the contents of an encoded byte array. */
    static byte[] array(byte[] encoded) throws UnreadableValue {
        try {
            ValueReader in = new ValueDescriber(encoded, Observer.NONE).in;
            in.readByte();
            return in.readBytes(in.byteLength(1));
        } catch (KryoException e) {
            throw new UnreadableValue("malformed encoded value: truncated", e);
        }
    }

    private static boolean isNull(ValueDescription value) {
        return value instanceof ValueDescription.Simple simple && simple.plain() == null;
    }

    private ValueDescription value() throws UnreadableValue {
        int tag = in.readByteUnsigned();
        observer.onTag(tag);
        in.enter();
        ValueDescription value = afterTag(tag);
        in.leave();
        return value;
    }

    private ValueDescription afterTag(int tag) throws UnreadableValue {
        return switch (tag) {
            case TypeTag.NULL -> new ValueDescription.Simple(null);
            case TypeTag.ENUM -> constant();
            case TypeTag.CLASS -> new ValueDescription.Structure(in.text(), Map.of());
            case TypeTag.OBJECTS -> {
                names.read(in);
                yield elements();
            }
            case TypeTag.HASH_SET, TypeTag.IMMUTABLE_SET -> scopedElements();
            case TypeTag.TREE_SET, TypeTag.SKIP_LIST_SET -> {
                value();
                yield elements();
            }
            case TypeTag.ENUM_SET -> {
                names.read(in);
                yield texts();
            }
            case TypeTag.HASH_MAP, TypeTag.HASHTABLE, TypeTag.CONCURRENT_MAP, TypeTag.IMMUTABLE_MAP -> entries(true);
            case TypeTag.LINKED_HASH_MAP, TypeTag.EMPTY_MAP, TypeTag.SINGLETON_MAP -> entries(false);
            case TypeTag.TREE_MAP, TypeTag.SKIP_LIST_MAP -> {
                value();
                yield entries(false);
            }
            case TypeTag.ENUM_MAP -> enumEntries();
            case TypeTag.OPTIONAL,
                    TypeTag.OPTIONAL_INT,
                    TypeTag.OPTIONAL_LONG,
                    TypeTag.OPTIONAL_DOUBLE,
                    TypeTag.ATOMIC_REFERENCE -> held(tag);
            case TypeTag.VIEW -> {
                in.readByte();
                yield value();
            }
            case TypeTag.OBJECT, TypeTag.RECORD -> object();
            case TypeTag.SERIALIZED -> serialized();
            default -> tag >= TypeTag.ARRAY_LIST && tag < TypeTag.HASH_MAP ? elements() : scalarOrArray(tag);
        };
    }

    private ValueDescription scalarOrArray(int tag) throws UnreadableValue {
        Object value = CodecRegistry.decoder(tag).read(in);
        return isSkipping ? SKIPPED : printable(value);
    }

    /**
     * Describes the content of an optional or an atomic reference. An empty one is described as an object without
     * fields, because a field value is never null.
     */
    private ValueDescription held(int tag) throws UnreadableValue {
        ValueDescription held = value();
        String holder =
                tag == TypeTag.ATOMIC_REFERENCE ? "java.util.concurrent.atomic.AtomicReference" : "java.util.Optional";
        return isNull(held) ? new ValueDescription.Structure(holder, Map.of()) : held;
    }

    private ValueDescription constant() throws UnreadableValue {
        String className = names.read(in).name;
        int ordinal = in.rawShort();
        var constant = new ValueDescription.Constant(className, in.text());
        observer.onConstant(constant, ordinal);
        return constant;
    }

    private ValueDescription object() throws UnreadableValue {
        ScopedNames.Named named = names.read(in);
        var values = new LinkedHashMap<String, ValueDescription>();
        for (String field : named.fields(in)) {
            values.put(field, value());
        }
        return new ValueDescription.Structure(named.name, values);
    }

    private ValueDescription elements() throws UnreadableValue {
        var elements = new ArrayList<ValueDescription>();
        while (in.more()) {
            elements.add(value());
        }
        return new ValueDescription.Elements(elements);
    }

    private ValueDescription scopedElements() throws UnreadableValue {
        var elements = new ArrayList<ValueDescription>();
        while (in.more()) {
            elements.add(scoped());
        }
        return new ValueDescription.Elements(elements);
    }

    private ValueDescription scoped() throws UnreadableValue {
        ScopedNames outer = names;
        names = new ScopedNames();
        ValueDescription value = value();
        names = outer;
        return value;
    }

    private ValueDescription texts() throws UnreadableValue {
        var texts = new ArrayList<ValueDescription>();
        while (in.more()) {
            texts.add(new ValueDescription.Simple(in.text()));
        }
        return new ValueDescription.Elements(texts);
    }

    private ValueDescription entries(boolean scoped) throws UnreadableValue {
        var entries = new ArrayList<ValueDescription.Pair>();
        while (in.more()) {
            ValueDescription key = scoped ? scoped() : value();
            entries.add(new ValueDescription.Pair(key, scoped ? scoped() : value()));
        }
        return new ValueDescription.Pairs(entries);
    }

    private ValueDescription enumEntries() throws UnreadableValue {
        names.read(in);
        var entries = new ArrayList<ValueDescription.Pair>();
        while (in.more()) {
            ValueDescription mapped = value();
            entries.add(new ValueDescription.Pair(new ValueDescription.Simple(in.text()), mapped));
        }
        return new ValueDescription.Pairs(entries);
    }

    /**
     * Describes a Java serialization stream by its length and, if it starts with an ordinary object, the class of that
     * object.
     */
    private ValueDescription serialized() throws UnreadableValue {
        byte[] stream = in.readBytes(in.byteLength(1));
        int nameAt = 8; // magic, version, TC_OBJECT, TC_CLASSDESC, length of the name
        String name = "unknown";
        if (stream.length > nameAt && stream[4] == 0x73 && stream[5] == 0x72) {
            int length = (stream[6] & 0xff) << 8 | stream[7] & 0xff;
            name = new String(stream, nameAt, Math.min(length, stream.length - nameAt), StandardCharsets.UTF_8);
        }
        return new ValueDescription.Serialized(name, stream.length);
    }

    private static ValueDescription printable(Object value) {
        if (value instanceof Double || value instanceof Float) {
            return new ValueDescription.Simple(
                    Double.isFinite(((Number) value).doubleValue()) ? value : value.toString());
        } else if (value instanceof AtomicBoolean held) {
            return new ValueDescription.Simple(held.get());
        } else if (value instanceof Number || value instanceof Boolean) {
            return new ValueDescription.Simple(value);
        } else if (value instanceof byte[] bytes) {
            return bytes(bytes);
        } else if (value instanceof Date date) {
            return new ValueDescription.Simple(date.toInstant().toString());
        } else if (value instanceof BitSet bits) {
            return bytes(bits.toByteArray());
        }
        return value.getClass().isArray() ? primitives(value) : new ValueDescription.Simple(value.toString());
    }

    private static ValueDescription bytes(byte[] bytes) {
        return new ValueDescription.Bytes(bytes.length, Arrays.copyOf(bytes, Math.min(bytes.length, SHOWN_BYTES)));
    }

    private static ValueDescription primitives(Object array) {
        int length = Array.getLength(array);
        var elements = new ArrayList<ValueDescription>(length);
        for (int i = 0; i < length; i++) {
            elements.add(printable(Array.get(array, i)));
        }
        return new ValueDescription.Elements(elements);
    }
}
