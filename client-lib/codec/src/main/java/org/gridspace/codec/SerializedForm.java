package org.gridspace.codec;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InvalidObjectException;
import java.io.NotActiveException;
import java.io.NotSerializableException;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.io.ObjectInputValidation;
import java.io.ObjectOutputStream;
import java.io.ObjectStreamClass;
import java.util.ArrayList;
import org.gridspace.codec.rmi.RemoteObjectInvocationHandler;
import org.jspecify.annotations.Nullable;

/**
 * Java serialization, for classes that have a say in it or can't be made by a constructor and for graphs with cycles:
 * the length of the stream and the stream. Two such values match when their streams are equal, which equal values don't
 * promise.
 */
final class SerializedForm {
    /** Deepest graph that is read. */
    private static final int MAX_DEPTH = 2_000;
    /** Room in a hash table beyond its elements. */
    private static final int SPARE = 64;

    private static final String JERI = "net.jini.jeri.";

    private SerializedForm() {}

    static void write(ValueWriter out, Object value) {
        out.enter(value);
        var bytes = new ByteArrayOutputStream(256);
        try (var stream = new ObjectOutputStream(bytes)) {
            stream.writeObject(value);
        } catch (NotSerializableException e) {
            throw new Unwritable(e.getMessage() + " isn't Serializable", e);
        } catch (StackOverflowError e) {
            throw new Unwritable("nested too deeply for Java serialization", e);
        } catch (IOException e) {
            throw new Unwritable(e.toString(), e);
        }
        out.writeByte(Tag.SERIALIZED);
        out.writeVarInt(bytes.size(), true);
        out.writeBytes(bytes.toByteArray());
        out.leave();
    }

    static Object read(ValueReader in) throws UnreadableValue {
        byte[] bytes = in.readBytes(in.byteLength(1));
        var guard = new Guard(in.classes(), bytes, in.use());
        try (var stream = new Guarded(new ByteArrayInputStream(bytes), guard)) {
            Object value = stream.readObject();
            if (value == null) {
                throw UnreadableValue.malformed("serialized null");
            }
            return value;
        } catch (UnreadableValue e) {
            throw e;
        } catch (ClassNotFoundException | IOException e) {
            String refusal = guard.refusal;
            throw refusal == null ? UnreadableValue.thrown(e.toString(), e) : new UnreadableValue(refusal, e);
        }
    }

    /** Says what may be in a stream, and keeps why it said no; the process's own filter is asked too. */
    private static final class Guard implements ObjectInputFilter {
        private final ClassSource classes;
        private final byte[] stream;
        private final Use use;
        /** Whether each object may be where it is. */
        private boolean looked;

        private final @Nullable ObjectInputFilter process =
                Platform.privileged(ObjectInputFilter.Config::getSerialFilter);
        private @Nullable String refusal;

        Guard(ClassSource classes, byte[] stream, Use use) {
            this.classes = classes;
            this.stream = stream;
            this.use = use;
        }

        @Override
        public Status checkInput(FilterInfo info) {
            Class<?> type = info.serialClass();
            if (process != null && process.checkInput(info) == Status.REJECTED) {
                refusal = "refused by jdk.serialFilter" + (type == null ? "" : ": class " + type.getName());
            } else if (info.depth() > MAX_DEPTH) {
                refusal = "serialized more than " + MAX_DEPTH + " levels deep";
            } else if (info.arrayLength() > stream.length + SPARE || info.references() > stream.length) {
                refusal = UnreadableValue.malformed("more elements or references than bytes")
                        .getMessage();
            } else if (type != null && !looked && !classes.permits(type)) {
                look();
            }
            return refusal == null ? Status.ALLOWED : Status.REJECTED;
        }

        /** Not everything may be anywhere. */
        private void look() {
            try {
                SerializedPlaces.check(stream, classes, use);
                looked = true;
            } catch (UnreadableValue e) {
                refusal = e.getMessage();
            }
        }
    }

    /** Finds classes as the rest of the entry does, and only those. */
    private static final class Guarded extends ObjectInputStream {
        private final Guard guard;
        private final HashingCost cost;

        Guarded(InputStream in, Guard guard) throws IOException {
            super(in);
            this.guard = guard;
            this.cost = new HashingCost(guard.stream.length);
            Platform.privileged(() -> {
                setObjectInputFilter(guard);
                return enableResolveObject(true);
            });
        }

        @Override
        protected Class<?> resolveClass(ObjectStreamClass described) throws IOException {
            Class<?> late = RemoteObjectInvocationHandler.insteadOf(described.getName());
            return late == null ? guard.classes.named(described.getName()) : late; // the filter is asked next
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

        /** Distributed garbage collection would begin with a call to whomever a stub names. */
        @Override
        public void registerValidation(ObjectInputValidation validation, int priority)
                throws NotActiveException, InvalidObjectException {
            if (!validation.getClass().getName().startsWith(JERI)) {
                super.registerValidation(validation, priority);
            }
        }
    }
}
