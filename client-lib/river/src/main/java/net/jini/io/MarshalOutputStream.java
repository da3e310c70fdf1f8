package net.jini.io;

import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.rmi.NoSuchObjectException;
import java.rmi.Remote;
import java.rmi.server.RMIClassLoader;
import java.rmi.server.RemoteObject;
import java.util.Collection;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Replaces River's marshalling stream so that an object exported through Java RMI, such as a
 * {@code UnicastRemoteObject}, is written as its stub, as Java RMI does. Jini 1 programs register such objects as
 * services and listeners; River's original stream would write an independent copy of the object. Confined to one
 * thread.
 */
@NullMarked
@SuppressWarnings("rawtypes") // matches River's signatures
public class MarshalOutputStream extends ObjectOutputStream implements ObjectStreamContext {
    private final Collection context;

    /** Creates a stream that writes to {@code out} and has the given context objects. */
    public MarshalOutputStream(OutputStream out, Collection context) throws IOException {
        super(out);
        this.context = Objects.requireNonNull(context);
        enableReplaceObject(true);
    }

    @Override
    public Collection getObjectStreamContext() {
        return context;
    }

    @Override
    protected Object replaceObject(Object written) throws IOException {
        if (written instanceof Remote remote) {
            try {
                return RemoteObject.toStub(remote);
            } catch (NoSuchObjectException e) {
                return written; // not exported through Java RMI
            }
        }
        return written;
    }

    @Override
    protected void annotateClass(Class type) throws IOException {
        writeAnnotation(RMIClassLoader.getClassAnnotation(type));
    }

    @Override
    protected void annotateProxyClass(Class type) throws IOException {
        writeAnnotation(RMIClassLoader.getClassAnnotation(type));
    }

    /** Writes the codebase annotation, which tells the reader where a class can be downloaded. */
    protected void writeAnnotation(@Nullable String annotation) throws IOException {
        writeObject(annotation);
    }
}
