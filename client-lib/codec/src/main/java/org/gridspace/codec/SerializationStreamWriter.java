package org.gridspace.codec;

import java.io.ByteArrayOutputStream;
import java.io.Externalizable;
import java.io.IOException;
import java.io.NotSerializableException;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.lang.reflect.Constructor;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Serializes one value with Java serialization, and finds out whether this process could read the stream. Confined to
 * one thread; use one instance per stream.
 */
final class SerializationStreamWriter {
    /** Whether Java serialization can create instances of a class. It finds that out only when it reads one. */
    private static final ClassValue<Boolean> HAS_CONSTRUCTOR = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            Class<?> plain = type;
            while (Serializable.class.isAssignableFrom(plain)) {
                plain = plain.getSuperclass();
            }
            Constructor<?>[] all = plain.getDeclaredConstructors();
            return plain == type
                    || Enum.class.isAssignableFrom(type)
                    || Externalizable.class.isAssignableFrom(type)
                    || Stream.of(all)
                            .anyMatch(
                                    each -> each.getParameterCount() == 0 && !Modifier.isPrivate(each.getModifiers()));
        }
    };

    private final ValueWriter out;
    private final Object value;
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream(256);
    private final List<Class<?>> described = new ArrayList<>();

    private @Nullable UnwritableValueException failure;
    private @Nullable String refusal;
    private boolean isChanged;
    private boolean lacksConstructor;

    /** @param copiesCollections whether to put {@link PlainCollections} in place of those that are not trusted */
    SerializationStreamWriter(ValueWriter out, Object value, boolean copiesCollections) {
        this.out = out;
        this.value = value;
        try (var stream = new RecordingStream(copiesCollections)) {
            stream.writeObject(value);
        } catch (NotSerializableException e) {
            failure = new UnwritableValueException(
                    e.getMessage()
                            + " is not Serializable; let it implement Serializable, or make the field that holds it transient",
                    e);
        } catch (StackOverflowError e) {
            failure = new UnwritableValueException(
                    "the value is nested too deeply for Java serialization; use a list instead of a long chain of objects",
                    e);
        } catch (IOException e) {
            failure = new UnwritableValueException(e.toString(), e);
        }
        ReadabilityCheck check = out.check();
        if (failure == null && refusal == null && check != null) {
            tryToRead(check.classes());
        }
    }

    /**
     * Reads only a library's collection or a JSON tree. Other streams are merely scanned, because a write should not
     * run the {@code readObject} methods of the program's classes.
     */
    private void tryToRead(ClassResolver classes) {
        boolean isJson = !described.isEmpty() && SerializedForms.isJson(described.get(0));
        try {
            if (isJson || PlainCollections.isListSetOrMap(value) && !Reflection.isJdkClass(value.getClass())) {
                JavaSerializationCodec.read(bytes.toByteArray(), classes, out.use());
            } else if (!described.stream().allMatch(classes::permits)) {
                SerializationStreamScanner.check(bytes.toByteArray(), classes, out.use());
            }
        } catch (UnreadableValue e) {
            // The thread that reads may have a class loader that finds the class.
            refusal = e.reported() instanceof ClassNotFoundException ? null : e.getMessage();
        } catch (RuntimeException | LinkageError | StackOverflowError e) {
            refusal = e.toString();
        }
    }

    boolean isReadable() {
        return failure == null && refusal == null;
    }

    /**
     * Writes the stream as an encoded value.
     *
     * @throws UnwritableValueException if the value could not be serialized
     */
    void write() {
        if (failure != null) {
            throw failure;
        }
        ReadabilityCheck check = out.check();
        if (check != null && refusal != null) {
            check.addProblem(refusal);
            check.addRefused(described.stream()
                    .filter(type -> !lacksConstructor
                            && !type.isInterface()
                            && !check.classes().permits(type))
                    .toList());
        } else if (check != null && isChanged) {
            check.addProblem(
                    "Jackson reads the decimals of a tree as doubles, which lose digits; store the JSON text instead");
        }
        if (check != null) {
            check.addOpaque(value);
        }
        out.writeByte(TypeTag.SERIALIZED);
        out.writeVarInt(bytes.size(), true);
        out.writeBytes(bytes.toByteArray());
    }

    /** Records the classes that the stream describes. */
    private final class RecordingStream extends ObjectOutputStream {
        private final boolean copiesCollections;

        RecordingStream(boolean copiesCollections) throws IOException {
            super(bytes);
            this.copiesCollections = copiesCollections;
            enableReplaceObject(true);
        }

        @Override
        protected void annotateClass(Class<?> type) {
            described.add(type);
        }

        @Override
        protected Object replaceObject(Object written) {
            ReadabilityCheck check = out.check();
            if (!HAS_CONSTRUCTOR.get(written.getClass())) {
                lacksConstructor = true;
                refusal = "the first superclass of " + written.getClass().getName() + " that is not Serializable has no"
                        + " no-arg constructor; add one, or let that class implement Serializable";
            } else if (SerializedForms.isJson(written.getClass())) {
                isChanged |= SerializedForms.losesDigits(written);
            }
            boolean staysAsItIs = !copiesCollections
                    || check == null
                    || written instanceof Serializable
                            && (Reflection.isJdkClass(written.getClass())
                                    || check.classes().permits(written.getClass(), ObjectUsage.HELD));
            Object copy = staysAsItIs ? null : out.plainCopyOf(SerializedForms.collectionOf(written), described);
            return copy == null ? written : copy;
        }
    }
}
