package org.gridspace.graph;

import java.io.IOException;
import java.io.InvalidObjectException;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.security.Provider;
import java.security.SecureRandom;
import java.security.Security;
import org.jspecify.annotations.Nullable;

/**
 * Serialized in place of an object that every process can look up by name, such as a path, a charset or a security
 * provider.
 */
final class Named extends StandIn {
    private final char kind;
    private final String name;

    /** @param kind a letter that identifies the type of the object; see {@link #original()} */
    Named(char kind, String name) {
        this.kind = kind;
        this.name = name;
    }

    /**
     * Returns a stand-in for {@code System.out}, {@code System.err} or the default file system, or null for any other
     * object. In a task, the standard streams resolve to those of the task, whose output is sent back.
     */
    static @Nullable StandIn ofProcessWide(Object object) {
        if (object == System.out) {
            return new Named('O', "");
        } else if (object == System.err) {
            return new Named('E', "");
        } else if (object == FileSystems.getDefault()) {
            return new Named('F', "");
        }
        return null;
    }

    @Override
    void checkUntrusted(AllowedClasses allowed) throws IOException {
        if (kind == 'O' || kind == 'E') {
            requireAccepted(allowed, PrintStream.class);
        } else if (kind == 'V') {
            requireAccepted(allowed, Provider.class);
        }
    }

    @Override
    @Nullable
    Object original() throws IOException {
        return switch (kind) {
            case 'P' -> Path.of(name);
            case 'C' -> Charset.forName(name);
            case 'V' -> Security.getProvider(name);
            case 'R' -> random();
            case 'F' -> FileSystems.getDefault();
            case 'O' -> System.out;
            case 'E' -> System.err;
            default ->
                throw new InvalidObjectException(
                        "the serialized data is malformed: unknown kind of named object: " + kind);
        };
    }

    @Override
    long allocatedBytes() {
        return name.length();
    }

    private SecureRandom random() {
        try {
            return SecureRandom.getInstance(name);
        } catch (NoSuchAlgorithmException e) {
            return new SecureRandom();
        }
    }
}
