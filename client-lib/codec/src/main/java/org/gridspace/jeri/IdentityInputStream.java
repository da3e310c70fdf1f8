package org.gridspace.jeri;

import java.io.IOException;
import java.io.InputStream;
import java.util.Collection;
import java.util.Collections;
import net.jini.io.MarshalInputStream;
import org.gridspace.keys.GridSockets;
import org.gridspace.keys.Identity;

/**
 * Deserializes JERI stubs so that they connect with a given identity instead of the default credentials of the process.
 * Confined to the reading thread.
 */
public class IdentityInputStream extends MarshalInputStream {
    private final Identity identity;

    /** Creates a stream that resolves classes with the given loader and does not verify codebases. */
    public IdentityInputStream(InputStream in, ClassLoader loader, Collection<?> context, Identity identity)
            throws IOException {
        super(in, loader, false, loader, Collections.unmodifiableCollection(context));
        this.identity = identity;
        enableResolveObject(true);
    }

    /** Returns the identity with which the deserialized stubs connect. */
    protected final Identity identity() {
        return identity;
    }

    @Override
    protected Object resolveObject(Object read) throws IOException {
        return read instanceof GridSockets sockets ? sockets.as(identity) : read;
    }
}
