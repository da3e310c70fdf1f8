package org.gridspace.code;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InvalidClassException;
import java.io.InvalidObjectException;
import java.io.NotSerializableException;
import java.io.ObjectInputFilter;
import java.io.ObjectStreamClass;
import java.io.Serializable;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.gridspace.code.result.Container;
import org.gridspace.code.result.Copy;
import org.gridspace.code.result.LoaderInput;
import org.gridspace.code.result.Making;
import org.gridspace.code.result.Named;
import org.gridspace.codec.AskedClass;
import org.gridspace.codec.HashingCost;
import org.gridspace.failure.GridException;
import org.jspecify.annotations.Nullable;

/** Turns tasks into bytes and results back into objects, with Java serialization. Thread-safe, stateless. */
public final class TaskSerializer {
    /** What is written for objects that aren't serializable, and what is read in its place. */
    private static final Map<String, Class<?>> STAND_INS = Map.of(
            "org.gridspace.parcel.Copy", Copy.class,
            "org.gridspace.parcel.Container", Container.class,
            "org.gridspace.parcel.Named", Named.class,
            "org.gridspace.parcel.Named$Kind", org.gridspace.parcel.Named.Kind.class);

    private TaskSerializer() {}

    /**
     * The bytes of a task.
     *
     * @throws IllegalArgumentException when something it holds can't be serialized, naming the field or the captured
     *     variable that holds it
     */
    public static byte[] serialize(Object task) {
        return write(task, Set.of(), BlobStore.NONE).bytes();
    }

    /** @param usedFields as of {@link Reach#instanceFields} */
    public static TaskStream.Written write(Object task, Set<String> usedFields, BlobStore blobs) {
        return write(task, usedFields, TravelRules.around(task.getClass()), blobs);
    }

    /** @param rules tell which classes are the program's */
    public static TaskStream.Written write(Object task, Set<String> usedFields, TravelRules rules, BlobStore blobs) {
        try {
            return TaskStream.write(task, usedFields, rules, blobs);
        } catch (NotSerializableException e) {
            throw new IllegalArgumentException(CapturePath.explain(task, String.valueOf(e.getMessage())), e);
        } catch (GridException e) {
            throw e; // of the blob store
        } catch (IOException | RuntimeException e) {
            throw new IllegalArgumentException(CapturePath.nameOf(task) + " can't travel: " + e, e);
        } catch (StackOverflowError e) {
            throw new IllegalArgumentException(
                    CapturePath.nameOf(task) + " can't travel: the objects it holds are nested too deeply", e);
        }
    }

    /**
     * The object that bytes describe.
     *
     * @param bytes what {@link #serialize} or a sandbox wrote
     * @param loader where its classes come from
     * @param filter asked about every class before it is loaded into an object
     * @throws InvalidClassException when the filter says no
     * @throws InvalidObjectException when their hash codes would take too long
     * @throws ClassNotFoundException when the loader hasn't got a class
     * @throws IOException when the bytes are damaged
     */
    public static @Nullable Object deserialize(byte[] bytes, ClassLoader loader, ObjectInputFilter filter)
            throws IOException, ClassNotFoundException {
        return deserialize(new ByteArrayInputStream(bytes), bytes.length, loader, filter);
    }

    /** As {@link #deserialize(byte[], ClassLoader, ObjectInputFilter)}, of bytes that aren't all here. */
    public static @Nullable Object deserialize(
            InputStream bytes, long length, ClassLoader loader, ObjectInputFilter filter)
            throws IOException, ClassNotFoundException {
        try (var in = new ResultInput(bytes, length, loader, filter)) {
            in.setObjectInputFilter(
                    info -> isStandIn(info.serialClass()) ? ObjectInputFilter.Status.ALLOWED : filter.checkInput(info));
            Object read = in.readObject();
            in.copies.forEach(Copy::settle);
            return read;
        }
    }

    /** Whether it is read in another's place, or comes of that: it isn't serializable then, so no bytes can make it in another way. */
    private static boolean isStandIn(@Nullable Class<?> type) {
        return type != null
                && (STAND_INS.containsValue(type)
                        || !Serializable.class.isAssignableFrom(type)
                                && (Path.class.isAssignableFrom(type) || Charset.class.isAssignableFrom(type)));
    }

    private static final class ResultInput extends LoaderInput implements Making {
        private final ObjectInputFilter filter;
        private final List<Copy> copies = new ArrayList<>();
        private final HashingCost cost;

        ResultInput(InputStream bytes, long length, ClassLoader loader, ObjectInputFilter filter) throws IOException {
            super(bytes, loader);
            this.filter = filter;
            this.cost = new HashingCost((int) Math.min(Integer.MAX_VALUE, length));
            enableResolveObject(true);
        }

        @Override
        protected Object resolveObject(Object read) throws InvalidObjectException {
            cost.add(read);
            return read;
        }

        @Override
        protected Class<?> resolveClass(ObjectStreamClass description) throws ClassNotFoundException {
            Class<?> standIn = STAND_INS.get(description.getName());
            return standIn == null ? super.resolveClass(description) : standIn;
        }

        @Override
        public Class<?> plainClass(String name) throws IOException, ClassNotFoundException {
            Class<?> found = load(name);
            if (!PlainClasses.mayBeMade(found)
                    || filter.checkInput(new AskedClass(found)) != ObjectInputFilter.Status.ALLOWED) {
                throw new InvalidClassException(name, "no object of it is made here");
            }
            return found;
        }

        @Override
        public void made(Copy copy) {
            copies.add(copy);
        }
    }
}
