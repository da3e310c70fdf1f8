package org.gridspace.codec;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.ObjectStreamConstants;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Scans a Java serialization stream before it is deserialized and checks that each object is allowed at its position.
 * The position determines how the object is used during deserialization. A standard serialization filter cannot make
 * this check because it sees only classes, not positions.
 *
 * <p>Follows the grammar in section 6.4 of the Java Object Serialization Specification and instantiates nothing.
 * Confined to one thread; use one instance per stream.
 */
final class SerializationStreamScanner {
    /**
     * Counts the restricted objects seen so far: objects that may only be stored, remote stub objects, and constants of
     * untrusted enums. A back reference to an object that may contain one of these also counts.
     */
    private record RestrictedCounts(int held, int stubs, int constants) {
        RestrictedCounts and(boolean anotherHeld, boolean anotherStub, boolean anotherConstant) {
            return new RestrictedCounts(
                    held + (anotherHeld ? 1 : 0), stubs + (anotherStub ? 1 : 0), constants + (anotherConstant ? 1 : 0));
        }
    }

    /**
     * Records which restricted objects an object contains, because a back reference may place it where its code would
     * run.
     */
    private static final class SeenObject {
        private boolean hasHeld = true; // assumed until the object is complete
        private boolean hasStubs = true;
        private boolean hasConstants = true;

        void complete(RestrictedCounts before, RestrictedCounts after) {
            hasHeld = before.held != after.held;
            hasStubs = before.stubs != after.stubs;
            hasConstants = before.constants != after.constants;
        }
    }

    /** Smart proxies. Deserializing one only checks that the stubs in it are consistent. */
    private static final Set<String> PROXIES = Set.of(
            "com.sun.jini.mahalo.TxnMgrProxy",
            "com.sun.jini.mahalo.TxnMgrProxy$ConstrainableTxnMgrProxy",
            "com.sun.jini.reggie.ConstrainableRegistrarProxy",
            "com.sun.jini.reggie.RegistrarProxy",
            "org.gridspace.client.RemoteSpace",
            "org.gridspace.client.SpaceTransactions");

    /** A class descriptor in the stream. */
    private record ClassDescriptor(
            String name,
            int flags,
            List<Field> fields,
            @Nullable ClassDescriptor parent,
            boolean isProxy,
            boolean isContainer) {}

    private record Field(char kind, String name) {}

    /** A class or an enum constant that a back reference may refer to. */
    private record Named(String name, boolean isClass) {}

    private static final Object TEXT = "text";

    /**
     * The classes that make up a remote stub. Reading a stub has no side effects, but calling it connects to the
     * address that it contains.
     */
    private static final Set<String> STUB = Set.of(
            "java.rmi.server.RemoteObject",
            "java.rmi.server.RemoteObjectInvocationHandler",
            "net.jini.constraint.BasicMethodConstraints",
            "net.jini.constraint.BasicMethodConstraints$MethodDesc",
            "net.jini.jeri.BasicInvocationHandler",
            "net.jini.jeri.BasicObjectEndpoint",
            "net.jini.jeri.tcp.TcpEndpoint",
            "org.gridspace.keys.GridSockets");

    private final ClassResolver classes;
    private final DataInputStream in;
    private final List<Object> handles = new ArrayList<>();
    private RestrictedCounts restricted = new RestrictedCounts(0, 0, 0);
    /** Counts the back references that are hashed or called and whose target may contain restricted objects. */
    private RestrictedCounts usedAgain = restricted;
    /** Whether the scanner is inside a proxy that is, or may contain, a remote stub. */
    private boolean inStub;

    private SerializationStreamScanner(byte[] stream, ClassResolver classes) {
        this.classes = classes;
        this.in = new DataInputStream(new ByteArrayInputStream(stream));
    }

    /**
     * Rejects a stream that contains an object that must not be instantiated at its position.
     *
     * @param use how the root object of the stream is used
     */
    static void check(byte[] stream, ClassResolver classes, ObjectUsage use) throws UnreadableValue {
        var places = new SerializationStreamScanner(stream, classes);
        try {
            places.in.readInt(); // magic number and version
            places.content(places.in.readByte(), use);
        } catch (UnreadableValue e) {
            throw e;
        } catch (IOException | IndexOutOfBoundsException | ClassCastException e) {
            throw UnreadableValue.malformed("not a valid Java serialization stream: " + e);
        }
        if (places.usedAgain.held > 0 && places.restricted.held > 0
                || places.usedAgain.stubs > 0 && places.restricted.stubs > 0
                || places.usedAgain.constants > 0 && places.restricted.constants > 0) {
            throw new UnreadableValue(
                    "the serialized value is refused: it reuses an object of an untrusted class in a position"
                            + " where its code would run during deserialization");
        }
    }

    private void content(byte kind, ObjectUsage use) throws IOException {
        switch (kind) {
            case ObjectStreamConstants.TC_NULL -> {}
            case ObjectStreamConstants.TC_REFERENCE -> backReference(use);
            case ObjectStreamConstants.TC_STRING -> text(in.readUnsignedShort());
            case ObjectStreamConstants.TC_LONGSTRING -> text(in.readLong());
            case ObjectStreamConstants.TC_CLASS ->
                handles.add(new Named(required(described(in.readByte())).name, true));
            case ObjectStreamConstants.TC_CLASSDESC, ObjectStreamConstants.TC_PROXYCLASSDESC -> described(kind);
            case ObjectStreamConstants.TC_ENUM -> constant(use);
            case ObjectStreamConstants.TC_ARRAY -> array(use);
            case ObjectStreamConstants.TC_OBJECT -> object(use);
            default -> throw UnreadableValue.malformed("unknown stream type code " + kind);
        }
    }

    private void backReference(ObjectUsage use) throws IOException {
        Object met = handles.get(in.readInt() - ObjectStreamConstants.baseWireHandle);
        if (met instanceof Named constant && !constant.isClass) {
            classes.resolve(constant.name, use);
        } else if (met instanceof SeenObject object) {
            restricted = restricted.and(object.hasHeld, object.hasStubs, object.hasConstants);
            if (use != ObjectUsage.HELD) {
                usedAgain = usedAgain.and(
                        object.hasHeld, object.hasStubs && !inStub, object.hasConstants && use == ObjectUsage.CALLED);
            }
        }
    }

    private void text(long length) throws IOException {
        handles.add(TEXT);
        in.skipNBytes(length);
    }

    private void constant(ObjectUsage use) throws IOException {
        ClassDescriptor type = required(described(in.readByte()));
        restricted = restricted.and(false, false, !classes.permits(classes.resolve(type.name, use)));
        handles.add(new Named(type.name, false));
        content(in.readByte(), ObjectUsage.HELD);
    }

    private void array(ObjectUsage use) throws IOException {
        ClassDescriptor type = required(described(in.readByte()));
        SeenObject array = seen();
        RestrictedCounts before = restricted;
        char element = type.name.charAt(1);
        int length = in.readInt();
        if (element != 'L' && element != '[') {
            in.skipNBytes((long) length * size(element));
        } else {
            for (int i = 0; i < length; i++) {
                content(in.readByte(), use);
            }
        }
        array.complete(before, restricted);
    }

    private void object(ObjectUsage use) throws IOException {
        ClassDescriptor type = required(described(in.readByte()));
        SeenObject object = seen();
        RestrictedCounts before = restricted;
        boolean outer = inStub;
        boolean isStubs = type.isProxy || STUB.contains(type.name) || PROXIES.contains(type.name);
        boolean begins = use == ObjectUsage.HELD && (type.isProxy ? !type.isContainer : PROXIES.contains(type.name));
        inStub = isStubs && (inStub || begins); // any other object inside a proxy could call the stubs that it holds
        ObjectUsage ofFields = ObjectUsage.HELD;
        if (type.isProxy || inStub) {
            restricted = restricted.and(false, true, false);
        } else if (!isMessageForm(classes.named(type.name))) {
            Class<?> resolved = classes.resolve(type.name, use);
            restricted = restricted.and(!classes.permits(resolved), false, false);
            ofFields = classes.usageOfFields(resolved);
        }
        parts(type, use.with(ofFields));
        inStub = outer;
        object.complete(before, restricted);
    }

    /** Returns whether a class is protobuf's form, and is allowed only because the scan finds a message in it. */
    private boolean isMessageForm(Class<?> type) {
        return SerializedForms.isMessage(type) && !classes.permits(type);
    }

    /** Scans the data of each class of an object, superclasses first. */
    private void parts(@Nullable ClassDescriptor type, ObjectUsage outer) throws IOException {
        if (type != null) {
            parts(type.parent, outer);
            if (!type.isProxy) {
                part(type, outer);
            }
        }
    }

    /** Scans the data that one class of an object has written. */
    private void part(ClassDescriptor type, ObjectUsage outer) throws IOException {
        Class<?> local = classes.named(type.name);
        DeserializationBehavior behavior = DeserializationBehavior.of(local);
        boolean needsMessage = isMessageForm(local);
        boolean hasMessage = false;
        long number = 0;
        if ((type.flags & ObjectStreamConstants.SC_SERIALIZABLE) != 0) {
            for (Field field : type.fields) {
                if (field.kind == 'L' || field.kind == '[') {
                    byte kind = in.readByte();
                    if (type.name.equals("java.lang.invoke.SerializedLambda") && field.name.equals("capturingClass")) {
                        capturing(kind, outer);
                    } else if (needsMessage && field.name.equals(SerializedForms.MESSAGE_CLASS)) {
                        hasMessage = SerializedForms.isMessageClass(classValue(kind), local);
                        requireMessage(hasMessage);
                    } else {
                        content(kind, outer.with(behavior.ofField(field.name)));
                    }
                } else {
                    long read = number(size(field.kind));
                    number = field.name.equals("tag") ? read : number;
                }
            }
        }
        requireMessage(hasMessage || !needsMessage);
        boolean isSerializable = (type.flags & ObjectStreamConstants.SC_SERIALIZABLE) != 0;
        int more = isSerializable ? ObjectStreamConstants.SC_WRITE_METHOD : ObjectStreamConstants.SC_BLOCK_DATA;
        if ((type.flags & more) != 0) {
            int index = 0;
            for (byte kind = in.readByte(); kind != ObjectStreamConstants.TC_ENDBLOCKDATA; kind = in.readByte()) {
                if (kind == ObjectStreamConstants.TC_BLOCKDATA) {
                    in.skipNBytes(in.readUnsignedByte());
                } else if (kind == ObjectStreamConstants.TC_BLOCKDATALONG) {
                    in.skipNBytes(in.readInt());
                } else {
                    content(kind, outer.with(behavior.ofElement(index++, number)));
                }
            }
        } else if ((type.flags & ObjectStreamConstants.SC_EXTERNALIZABLE) != 0) {
            throw UnreadableValue.malformed("Externalizable data in stream protocol version 1");
        }
    }

    private static void requireMessage(boolean isMessage) throws UnreadableValue {
        if (!isMessage) {
            throw UnreadableValue.malformed("a protobuf message names no message class");
        }
    }

    /** Checks the capturing class of a lambda, because that class contains the lambda's code. */
    private void capturing(byte kind, ObjectUsage outer) throws IOException {
        Class<?> source = classValue(kind);
        if (!PassiveClassDetector.deserializesLambdas(source)) {
            throw UnreadableValue.malformed(source.getName() + " does not declare serializable lambdas");
        }
        if (outer != ObjectUsage.HELD) {
            classes.require(source, ObjectUsage.CALLED);
        }
        restricted = restricted.and(!classes.permits(source), false, false);
    }

    /** Scans the value of a field that must hold a class. */
    private Class<?> classValue(byte kind) throws IOException {
        Object met = null;
        if (kind == ObjectStreamConstants.TC_REFERENCE) {
            met = handles.get(in.readInt() - ObjectStreamConstants.baseWireHandle);
        } else if (kind == ObjectStreamConstants.TC_CLASS) {
            content(kind, ObjectUsage.HELD);
            met = handles.get(handles.size() - 1);
        }
        if (!(met instanceof Named source && source.isClass)) {
            throw UnreadableValue.malformed("a lambda or a message without its class");
        }
        return classes.named(source.name);
    }

    private long number(int bytes) throws IOException {
        long number = 0;
        for (int i = 0; i < bytes; i++) {
            number = number << 8 | in.readUnsignedByte();
        }
        return number;
    }

    private @Nullable ClassDescriptor described(byte kind) throws IOException {
        if (kind == ObjectStreamConstants.TC_NULL) {
            return null;
        } else if (kind == ObjectStreamConstants.TC_REFERENCE) {
            return (ClassDescriptor) handles.get(in.readInt() - ObjectStreamConstants.baseWireHandle);
        } else if (kind == ObjectStreamConstants.TC_PROXYCLASSDESC) {
            int place = reserve();
            boolean isContainer = false;
            for (int i = in.readInt(); i > 0; i--) {
                isContainer |= PassiveClassDetector.isContainer(classes.resolve(in.readUTF(), ObjectUsage.HELD));
            }
            return keep(place, new ClassDescriptor("", 0, List.of(), parent(), true, isContainer));
        } else if (kind != ObjectStreamConstants.TC_CLASSDESC) {
            throw UnreadableValue.malformed("unknown class descriptor type code " + kind);
        }
        String name = in.readUTF();
        in.readLong();
        int place = reserve();
        int flags = in.readUnsignedByte();
        var fields = new ArrayList<Field>();
        for (int i = in.readUnsignedShort(); i > 0; i--) {
            var field = new Field((char) in.readUnsignedByte(), in.readUTF());
            if (field.kind == 'L' || field.kind == '[') {
                content(in.readByte(), ObjectUsage.HELD); // the type name of the field
            }
            fields.add(field);
        }
        return keep(place, new ClassDescriptor(name, flags, fields, parent(), false, false));
    }

    private int reserve() {
        handles.add(TEXT);
        return handles.size() - 1;
    }

    private ClassDescriptor keep(int place, ClassDescriptor type) {
        handles.set(place, type);
        return type;
    }

    /**
     * Scans the end of a class descriptor: the class annotation (the codebase, which is ignored) and the superclass
     * descriptor.
     */
    private @Nullable ClassDescriptor parent() throws IOException {
        for (byte kind = in.readByte(); kind != ObjectStreamConstants.TC_ENDBLOCKDATA; kind = in.readByte()) {
            content(kind, ObjectUsage.CALLED);
        }
        return described(in.readByte());
    }

    private static ClassDescriptor required(@Nullable ClassDescriptor type) throws UnreadableValue {
        if (type == null) {
            throw UnreadableValue.malformed("object without a class descriptor");
        }
        return type;
    }

    private SeenObject seen() {
        var seen = new SeenObject();
        handles.add(seen);
        return seen;
    }

    private static int size(char primitive) throws UnreadableValue {
        return switch (primitive) {
            case 'B', 'Z' -> 1;
            case 'C', 'S' -> 2;
            case 'F', 'I' -> 4;
            case 'D', 'J' -> 8;
            default -> throw UnreadableValue.malformed("unknown field type code " + primitive);
        };
    }
}
