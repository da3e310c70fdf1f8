package org.gridspace.codec.rmi;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InvalidObjectException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.ObjectStreamConstants;
import java.io.Serializable;

/**
 * Holds the serialized form of a {@code java.rmi.server.RemoteObject}, which is the address of a remote object.
 * Immutable.
 */
abstract class RemoteObject implements Serializable {
    private static final long serialVersionUID = -3215090123894869218L;
    private static final String PACKAGE = "java.rmi.server.";
    private static final int MAX_REFERENCE_BYTES = 0xff;

    private transient byte[] reference = {};

    private void readObject(ObjectInputStream in) throws IOException {
        String kind = in.readUTF();
        byte[] place = in.readAllBytes();
        // a UnicastRef2 may have a custom socket factory
        if (!kind.equals("UnicastRef") && !(kind.equals("UnicastRef2") && place.length > 0 && place[0] == 0)) {
            throw new InvalidObjectException("only RMI stubs that use plain TCP are supported");
        }
        var bytes = new ByteArrayOutputStream();
        var out = new DataOutputStream(bytes);
        out.writeUTF(kind);
        out.write(place);
        if (bytes.size() > MAX_REFERENCE_BYTES) {
            throw new InvalidObjectException("the address of the RMI stub is too long: " + place.length + " bytes");
        }
        reference = bytes.toByteArray();
    }

    private void writeObject(ObjectOutputStream out) throws IOException {
        throw new InvalidObjectException(
                "cannot serialize the placeholder for an RMI stub; only the stub itself may be serialized");
    }

    /** Deserializes and returns the JDK's real invocation handler, which connects to the remote address. */
    Object real() throws IOException, ClassNotFoundException {
        var bytes = new ByteArrayOutputStream();
        var out = new DataOutputStream(bytes);
        out.writeShort(ObjectStreamConstants.STREAM_MAGIC);
        out.writeShort(ObjectStreamConstants.STREAM_VERSION);
        out.writeByte(ObjectStreamConstants.TC_OBJECT);
        describe(RemoteObjectInvocationHandler.class, RemoteObjectInvocationHandler.VERSION, 0, out);
        describe(RemoteObject.class, serialVersionUID, ObjectStreamConstants.SC_WRITE_METHOD, out);
        out.writeByte(ObjectStreamConstants.TC_NULL);
        out.writeByte(ObjectStreamConstants.TC_BLOCKDATA);
        out.writeByte(reference.length);
        out.write(reference);
        out.writeByte(ObjectStreamConstants.TC_ENDBLOCKDATA);
        try (var in = new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray()))) {
            return in.readObject();
        }
    }

    private static void describe(Class<?> type, long version, int flags, DataOutputStream out) throws IOException {
        out.writeByte(ObjectStreamConstants.TC_CLASSDESC);
        out.writeUTF(PACKAGE + type.getSimpleName());
        out.writeLong(version);
        out.writeByte(ObjectStreamConstants.SC_SERIALIZABLE | flags);
        out.writeShort(0);
        out.writeByte(ObjectStreamConstants.TC_ENDBLOCKDATA);
    }
}
