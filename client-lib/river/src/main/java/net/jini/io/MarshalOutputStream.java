package net.jini.io;

import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.rmi.NoSuchObjectException;
import java.rmi.Remote;
import java.rmi.server.RMIClassLoader;
import java.rmi.server.RemoteObject;
import java.security.AccessController;
import java.security.PrivilegedAction;
import java.util.Collection;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * River's stream with one addition: an object that Java's own RMI has exported, such as a {@code UnicastRemoteObject}, is written as its stub, as that RMI does it.
 * Programs for Jini 1 register such objects and listen with them; River writes a copy, which lives on its own where it's read. Confined to one thread.
 */
@NullMarked
@SuppressWarnings("rawtypes") // as River has it
public class MarshalOutputStream extends ObjectOutputStream implements ObjectStreamContext {
    private final Collection context;

    /** Writes to that stream. */
    public MarshalOutputStream(OutputStream out, Collection context) throws IOException {
        super(out);
        this.context = Objects.requireNonNull(context);
        replaceObjects();
    }

    @SuppressWarnings("removal") // until no runtime has a security manager any more
    private void replaceObjects() {
        AccessController.doPrivileged((PrivilegedAction<Boolean>) () -> enableReplaceObject(true));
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
                return written; // not exported that way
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

    /** Writes where a class may be downloaded from. */
    protected void writeAnnotation(@Nullable String annotation) throws IOException {
        writeObject(annotation);
    }
}
