package org.gridspace.graph;

import java.io.IOException;
import java.io.InvalidObjectException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The Kryo serializers that a job has registered. They run in the program's own Kryo, which is found by reflection next
 * to their base class, because Gridspace has only a few relocated classes of that library. Thread-safe.
 */
public final class KryoSerializers implements ObjectGraph.Replacer {
    /** The file in a task's jar with the name of each class, followed by that of its serializer, one per line. */
    public static final String FILE = "META-INF/gridspace/kryo-serializers";

    private static final int INITIAL_BYTES = 256;

    private final List<String> names;
    private final @Nullable ClassLoader loader;

    /** Each class followed by its serializer, once they have been loaded. */
    private volatile Class<?> @Nullable [] pairs;

    /** Creates the serializers of a job's master. */
    public KryoSerializers(Map<Class<?>, Class<?>> byType) {
        List<Class<?>> all = new ArrayList<>();
        names = new ArrayList<>();
        for (Map.Entry<Class<?>, Class<?>> each : byType.entrySet()) {
            all.addAll(List.of(each.getKey(), each.getValue()));
            names.addAll(List.of(each.getKey().getName(), each.getValue().getName()));
        }
        pairs = all.toArray(new Class<?>[0]);
        loader = null;
    }

    /** Like the constructor, for callers that must not load this class unless they need it. */
    public static ObjectGraph.Replacer of(Map<Class<?>, Class<?>> byType) {
        return new KryoSerializers(byType);
    }

    /** Returns the serializers that a {@link #FILE} names. */
    public static ObjectGraph.Replacer of(byte[] file, ClassLoader loader) {
        return new KryoSerializers(file, loader);
    }

    private KryoSerializers(byte[] file, ClassLoader loader) {
        this.names = List.of(new String(file, StandardCharsets.UTF_8).split("\n", -1));
        this.loader = loader;
    }

    /** Returns the content of {@link #FILE}. */
    public byte[] encode() {
        return String.join("\n", names).getBytes(StandardCharsets.UTF_8);
    }

    /** Returns the package of the Kryo that a class is a serializer for, with a final dot, or null if it is none. */
    public static @Nullable String packageOf(Class<?> serializer) {
        for (Class<?> each = serializer.getSuperclass(); each != null; each = each.getSuperclass()) {
            if (each.getSuperclass() == Object.class
                    && each.getName().endsWith(".Serializer")
                    && Modifier.isAbstract(each.getModifiers())) {
                return each.getPackageName().concat(".");
            }
        }
        return null;
    }

    @Override
    public Object replace(Object object) throws IOException {
        Class<?>[] all = pairs();
        for (int i = 0; i < all.length; i += 2) {
            if (all[i].isInstance(object)) {
                return new KryoForm(object, all);
            }
        }
        return object;
    }

    private Class<?>[] pairs() throws IOException {
        Class<?>[] known = pairs;
        if (known == null) {
            known = new Class<?>[names.size()];
            try {
                for (int i = 0; i < known.length; i++) {
                    known[i] = Class.forName(names.get(i), false, loader);
                }
            } catch (ClassNotFoundException e) {
                throw new IOException("cannot load a class of the job's Kryo serializers", e);
            }
            pairs = known;
        }
        return known;
    }

    /** Serialized in place of an object that has a Kryo serializer. */
    static final class KryoForm extends StandIn {
        private static final List<Class<?>> OPTIONAL = List.of(
                UUID.class,
                URI.class,
                Pattern.class,
                AtomicBoolean.class,
                AtomicInteger.class,
                AtomicLong.class,
                AtomicReference.class);

        private final Class<?> type;
        private final Class<?>[] pairs;
        private final byte[] bytes;

        KryoForm(Object object, Class<?>[] pairs) throws IOException {
            this.type = object.getClass();
            try {
                Class<?> output = ofKryo(pairs, "io.Output");
                Object out = output.getConstructor(int.class, int.class).newInstance(INITIAL_BYTES, -1);
                Object kryo = newKryo(withOptional(pairs, null));
                kryo.getClass().getMethod("writeObject", output, Object.class).invoke(kryo, out, object);
                this.bytes = (byte[]) output.getMethod("toBytes").invoke(out);
                this.pairs = withOptional(pairs, kryo);
            } catch (ReflectiveOperationException e) {
                throw failure("write", e);
            }
        }

        @Override
        Object original() throws IOException {
            try {
                Class<?> input = ofKryo(pairs, "io.Input");
                Object in = input.getConstructor(byte[].class).newInstance((Object) bytes);
                Object kryo = newKryo(pairs);
                return kryo.getClass()
                        .getMethod("readObject", input, Class.class)
                        .invoke(kryo, in, type);
            } catch (ReflectiveOperationException e) {
                throw failure("read", e);
            }
        }

        /** Kryo creates any class that its input names, so no job option can accept this. */
        @Override
        void checkUntrusted(AllowedClasses allowed) throws IOException {
            throw RefusedClassException.ofKryo(type);
        }

        /**
         * Adds Kryo's own serializers for the JDK classes whose fields it would otherwise try to open.
         *
         * @param writer a Kryo that has written an object, to add only those that it has used; null to add all
         */
        private static Class<?>[] withOptional(Class<?>[] pairs, @Nullable Object writer)
                throws ReflectiveOperationException {
            Object resolver = writer == null
                    ? null
                    : writer.getClass().getMethod("getClassResolver").invoke(writer);
            Method registration = ofKryo(pairs, "ClassResolver").getMethod("getRegistration", Class.class);
            List<Class<?>> all = new ArrayList<>(List.of(pairs));
            for (Class<?> each : OPTIONAL) {
                if (resolver == null || registration.invoke(resolver, each) != null) {
                    String name = "serializers.DefaultSerializers$" + each.getSimpleName() + "Serializer";
                    try {
                        all.addAll(List.of(each, ofKryo(pairs, name)));
                    } catch (ClassNotFoundException olderKryo) {
                        continue;
                    }
                }
            }
            return all.size() == pairs.length ? pairs : all.toArray(new Class<?>[0]);
        }

        private static Class<?> ofKryo(Class<?>[] pairs, String name) throws ClassNotFoundException {
            return Class.forName(String.valueOf(packageOf(pairs[1])).concat(name), true, pairs[1].getClassLoader());
        }

        private static Object newKryo(Class<?>[] pairs) throws ReflectiveOperationException {
            Class<?> kind = ofKryo(pairs, "Kryo");
            Object kryo = kind.getConstructor().newInstance();
            kind.getMethod("setRegistrationRequired", boolean.class).invoke(kryo, false);
            kind.getMethod("setReferences", boolean.class).invoke(kryo, true);
            kind.getMethod("setClassLoader", ClassLoader.class).invoke(kryo, pairs[1].getClassLoader());
            for (int i = 0; i < pairs.length; i += 2) {
                var constructor = pairs[i + 1].getDeclaredConstructor();
                constructor.setAccessible(true);
                kind.getMethod("addDefaultSerializer", Class.class, ofKryo(pairs, "Serializer"))
                        .invoke(kryo, pairs[i], constructor.newInstance());
            }
            return kryo;
        }

        private IOException failure(String verb, ReflectiveOperationException e) {
            Throwable cause = e instanceof InvocationTargetException && e.getCause() != null ? e.getCause() : e;
            var failure = new InvalidObjectException(
                    "Kryo cannot " + verb + " an object of " + type.getName() + ": " + cause);
            failure.initCause(cause);
            return failure;
        }
    }
}
