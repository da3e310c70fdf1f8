package org.gridspace.code.result;

import java.io.IOException;
import java.io.InvalidObjectException;
import java.io.ObjectOutputStream;
import java.io.ObjectStreamException;
import java.io.Serializable;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** An object that is known by a name or by what is in it; read as {@link Copy} is. */
public final class Named implements Serializable {
    private static final long serialVersionUID = 1L;

    private @Nullable Object kind; // set by what reads this, as the next
    private @Nullable Object content;

    private void writeObject(ObjectOutputStream out) throws IOException {
        throw new InvalidObjectException("only read");
    }

    private Object readResolve() throws ObjectStreamException {
        if (kind == org.gridspace.parcel.Named.Kind.PATH) {
            return Path.of(String.valueOf(content));
        } else if (kind == org.gridspace.parcel.Named.Kind.CHARSET) {
            return Charset.forName(String.valueOf(content));
        } else if (kind == org.gridspace.parcel.Named.Kind.OBJECT) {
            return new Object();
        } else if (kind == org.gridspace.parcel.Named.Kind.OPTIONAL) {
            return Optional.ofNullable(content instanceof Copy copy ? copy.made() : content);
        }
        throw new InvalidObjectException("a " + kind + ", which isn't made of a stranger's bytes");
    }
}
