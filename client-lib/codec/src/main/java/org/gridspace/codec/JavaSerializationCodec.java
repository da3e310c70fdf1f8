package org.gridspace.codec;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InvalidObjectException;
import java.io.NotActiveException;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.io.ObjectInputValidation;
import java.io.ObjectStreamClass;
import java.io.ObjectStreamField;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import org.gridspace.codec.rmi.RemoteObjectInvocationHandler;
import org.gridspace.entry.EntryType;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes values with Java serialization, as the length of the stream followed by the stream. Used for
 * classes that customize their serialization or lack a suitable constructor, and for cyclic graphs. Two such values
 * match if their streams are equal, which is not guaranteed for equal values.
 */
final class JavaSerializationCodec {
    /** Maximum depth of a graph that is read. */
    private static final int MAX_DEPTH = 2_000;
    /**
     * Number of elements by which an array may exceed the stream length, to allow for the spare capacity of hash
     * tables.
     */
    private static final int SPARE = 64;

    private static final String JERI = "net.jini.jeri.";

    private JavaSerializationCodec() {}

    /** Writes a value as a stream or, if it is a library's collection that could not be read back, as a plain copy. */
    static void write(ValueWriter out, Object value) {
        var stream = new SerializationStreamWriter(out, value, false);
        boolean isCopied = !stream.isReadable() && !Reflection.isJdkClass(value.getClass()) && out.putPlainCopy(value);
        if (!isCopied) {
            write(out, value, stream);
        }
    }

    /** Writes a value as a stream, which can have cycles. */
    static void writeStream(ValueWriter out, Object value) {
        write(out, value, new SerializationStreamWriter(out, value, false));
    }

    private static void write(ValueWriter out, Object value, SerializationStreamWriter stream) {
        SerializationStreamWriter best = stream.isReadable() ? stream : new SerializationStreamWriter(out, value, true);
        out.enter(value);
        best.write();
        out.leave();
    }

    static Object read(ValueReader in) throws UnreadableValue {
        return read(in.readBytes(in.byteLength(1)), in.classes(), in.use());
    }

    static Object read(byte[] bytes, ClassResolver classes, ObjectUsage use) throws UnreadableValue {
        var guard = new StreamFilter(classes, bytes, use);
        try (var stream = new FilteredInputStream(new ByteArrayInputStream(bytes), guard)) {
            Object value = stream.readObject();
            if (value == null) {
                throw UnreadableValue.malformed("the serialized value is null");
            }
            return value;
        } catch (UnreadableValue e) {
            throw e;
        } catch (ClassNotFoundException | IOException e) {
            String refusal = guard.refusal;
            throw refusal == null ? UnreadableValue.thrown(e.toString(), e) : new UnreadableValue(refusal, e);
        }
    }

    /** Checks the contents of a stream and records the reason for a rejection. Also applies the process-wide filter. */
    private static final class StreamFilter implements ObjectInputFilter {
        private final ClassResolver classes;
        private final byte[] stream;
        private final ObjectUsage use;
        /** Whether the stream has been scanned and every object is allowed at its position. */
        private boolean isScanned;

        private final @Nullable ObjectInputFilter processFilter = ObjectInputFilter.Config.getSerialFilter();
        private @Nullable String refusal;

        StreamFilter(ClassResolver classes, byte[] stream, ObjectUsage use) {
            this.classes = classes;
            this.stream = stream;
            this.use = use;
        }

        @Override
        public Status checkInput(FilterInfo info) {
            Class<?> type = info.serialClass();
            if (processFilter != null && processFilter.checkInput(info) == Status.REJECTED) {
                refusal = "rejected by jdk.serialFilter" + (type == null ? "" : ": class " + type.getName());
            } else if (info.depth() > MAX_DEPTH) {
                refusal = "the serialized value is nested more than " + MAX_DEPTH + " levels deep";
            } else if (info.arrayLength() > stream.length + SPARE || info.references() > stream.length) {
                refusal = UnreadableValue.malformed("the stream declares more elements or references than it has bytes")
                        .getMessage();
            } else if (type != null && !isScanned && !classes.permits(type)) {
                scan();
            }
            return refusal == null ? Status.ALLOWED : Status.REJECTED;
        }

        /** Scans the whole stream, because a class that is not fully trusted is allowed only at certain positions. */
        private void scan() {
            try {
                SerializationStreamScanner.check(stream, classes, use);
                isScanned = true;
            } catch (UnreadableValue e) {
                refusal = e.getMessage();
            }
        }
    }

    /** Resolves classes only through the resolver that is used for the rest of the entry. */
    private static final class FilteredInputStream extends ObjectInputStream {
        private final StreamFilter guard;
        private final HashingCostGuard cost;

        FilteredInputStream(InputStream in, StreamFilter guard) throws IOException {
            super(in);
            this.guard = guard;
            this.cost = new HashingCostGuard(guard.stream.length);
            setObjectInputFilter(guard);
            enableResolveObject(true);
        }

        @Override
        protected Class<?> resolveClass(ObjectStreamClass described) throws IOException {
            Class<?> lazyStubClass = RemoteObjectInvocationHandler.replacementFor(described.getName());
            Class<?> type = lazyStubClass == null ? guard.classes.named(described.getName()) : lazyStubClass;
            if (described.getFields().length > 0 && lazyStubClass == null && !Reflection.isJdkClass(type)) {
                compareFields(described, type);
            }
            return type; // the filter checks the class next
        }

        /** Reports dropped fields, and names both types of a primitive field that Java serialization would refuse. */
        private void compareFields(ObjectStreamClass stored, Class<?> local) throws UnreadableValue {
            var fields = new HashMap<String, Field>();
            for (Field field : local.getDeclaredFields()) {
                fields.put(field.getName(), field);
            }
            if (fields.containsKey("serialPersistentFields")) {
                return;
            }
            var dropped = new ArrayList<String>();
            for (ObjectStreamField before : stored.getFields()) {
                Field now = fields.get(before.getName());
                if (now == null) {
                    dropped.add(before.getName());
                } else if ((now.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0
                        && (before.isPrimitive() || now.getType().isPrimitive())
                        && before.getType() != now.getType()) {
                    throw new UnreadableValue("the type of the field '" + now.getName() + "' of " + local.getName()
                            + " has changed from " + typeName(before) + " to "
                            + now.getType().getTypeName()
                            + ", and a value that is stored with Java serialization is not converted");
                }
            }
            boolean lacksField = fields.values().stream()
                    .anyMatch(field -> (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0
                            && stored.getField(field.getName()) == null);
            guard.classes.dropped().add(local, dropped, lacksField);
        }

        private static String typeName(ObjectStreamField field) {
            return field.isPrimitive()
                    ? field.getType().getName()
                    : EntryType.sourceName(
                            field.getTypeString().replace('/', '.').replaceAll("^L|;$", ""));
        }

        @Override
        protected Class<?> resolveProxyClass(String[] names) throws IOException {
            var interfaces = new ArrayList<Class<?>>();
            for (String name : names) {
                interfaces.add(guard.classes.named(name));
            }
            return guard.classes.proxyClass(interfaces);
        }

        @Override
        protected Object resolveObject(Object read) throws InvalidObjectException {
            cost.add(read);
            return read;
        }

        /**
         * Ignores JERI's validations, which would start distributed garbage collection by calling the address in a
         * stub.
         */
        @Override
        public void registerValidation(ObjectInputValidation validation, int priority)
                throws NotActiveException, InvalidObjectException {
            if (!validation.getClass().getName().startsWith(JERI)) {
                super.registerValidation(validation, priority);
            }
        }
    }
}
