package org.gridspace.code.stored;

import java.io.IOException;
import java.io.InvalidObjectException;
import java.io.ObjectOutputStream;
import java.io.ObjectStreamException;
import java.io.Serializable;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Represents a path, a charset, an {@code Optional} or a plain {@code Object} in a stored value, by its name or
 * content.
 */
final class Named implements Serializable {
    private static final long serialVersionUID = 1L;

    /** The type of the object. Loggers are not rebuilt, because the stream would name the method to call. */
    enum Kind {
        PATH,
        CHARSET,
        OBJECT,
        OPTIONAL,
        LOGGER
    }

    private @Nullable Object kind; // Set by deserialization, as is the next field.
    private @Nullable Object content;

    private void writeObject(ObjectOutputStream out) throws IOException {
        throw new InvalidObjectException("this class can only be deserialized");
    }

    private Object readResolve() throws ObjectStreamException {
        if (kind == Kind.PATH) {
            return Path.of(String.valueOf(content));
        } else if (kind == Kind.CHARSET) {
            return Charset.forName(String.valueOf(content));
        } else if (kind == Kind.OBJECT) {
            return new Object();
        } else if (kind == Kind.OPTIONAL) {
            return Optional.ofNullable(content instanceof Copy copy ? copy.made() : content);
        }
        throw new InvalidObjectException(
                "an object of kind " + kind + " is not allowed in data from an untrusted worker");
    }
}
