package org.gridspace.tracker;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.StreamCorruptedException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.rmi.ConnectException;
import java.rmi.RemoteException;
import java.rmi.UnmarshalException;
import java.rmi.server.ObjID;
import java.rmi.server.RemoteRef;
import java.rmi.server.UID;
import java.util.List;
import java.util.Optional;
import net.jini.io.MarshalInputStream;
import net.jini.io.MarshalOutputStream;
import org.gridspace.discovery.JiniFilter;

/**
 * Calls a remote object with the Java RMI wire protocol (chapter 10 of the RMI specification) and applies a
 * deserialization filter to any exception that the object throws. The JDK's own stubs do not accept such a filter.
 * Immutable.
 *
 * @param host the host on which the object listens
 * @param port the TCP port of the object
 * @param object the ID of the object at that address
 */
record RmiCall(String host, int port, ObjID object) {
    private static final int MAGIC = 0x4a524d49;
    private static final int VERSION = 2;
    private static final int SINGLE_CALL = 0x4c;
    private static final int CALL = 0x50;
    private static final int RETURN = 0x51;
    private static final int NORMAL = 1;
    /** The operation number which indicates that the method is identified by its hash. */
    private static final int BY_HASH = -1;

    private static final int CONNECT_MILLIS = 10_000;
    private static final int REPLY_MILLIS = 60_000;

    /**
     * Returns a caller for the object that a stub's reference points to.
     *
     * @throws IOException if the object is not reached over plain TCP
     */
    static RmiCall to(RemoteRef reference) throws IOException {
        var written = new ByteArrayOutputStream();
        try (var out = new ObjectOutputStream(written)) {
            if (!"UnicastRef".equals(reference.getRefClass(out))) {
                throw new IOException(
                        "the RMI listener must be reachable over plain TCP, without a custom socket factory");
            }
            reference.writeExternal(out);
        }
        try (var in = new ObjectInputStream(new ByteArrayInputStream(written.toByteArray()))) {
            return new RmiCall(in.readUTF(), in.readInt(), ObjID.read(in));
        }
    }

    /**
     * Calls a void method with one argument.
     *
     * @param method the RMI hash of the method
     * @return the exception that the method threw, if any
     * @throws RemoteException if the object is unreachable or does not answer in time
     */
    Optional<Throwable> invoke(long method, Object argument) throws RemoteException {
        try (Socket socket = connect()) {
            sendCall(socket, method, argument);
            return readReply(socket);
        } catch (RemoteException e) {
            throw e;
        } catch (IOException | ClassNotFoundException e) {
            throw new UnmarshalException("no valid reply from " + host + ":" + port, e);
        }
    }

    private Socket connect() throws RemoteException {
        var socket = new Socket();
        try {
            socket.connect(new InetSocketAddress(host, port), CONNECT_MILLIS);
            socket.setSoTimeout(REPLY_MILLIS);
            socket.setTcpNoDelay(true);
            return socket;
        } catch (UnknownHostException e) {
            throw new java.rmi.UnknownHostException(host, e);
        } catch (IOException e) {
            throw new ConnectException("cannot connect to " + host + ":" + port, e);
        }
    }

    private void sendCall(Socket socket, long method, Object argument) throws IOException {
        var out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
        out.writeInt(MAGIC);
        out.writeShort(VERSION);
        out.writeByte(SINGLE_CALL);
        out.writeByte(CALL);
        var call = new MarshalOutputStream(out, List.of());
        object.write(call);
        call.writeInt(BY_HASH);
        call.writeLong(method);
        call.writeObject(argument);
        call.flush();
    }

    private static Optional<Throwable> readReply(Socket socket) throws IOException, ClassNotFoundException {
        var in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        if (in.readByte() != RETURN) {
            throw new StreamCorruptedException("the peer does not use the Java RMI protocol");
        }
        ClassLoader own = RmiCall.class.getClassLoader();
        var readReply = new MarshalInputStream(in, own, false, own, List.of());
        readReply.setObjectInputFilter(new JiniFilter());
        boolean returned = readReply.readByte() == NORMAL;
        UID.read(readReply);
        return returned ? Optional.empty() : Optional.of((Throwable) readReply.readObject());
    }
}
