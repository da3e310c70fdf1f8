package org.gridspace.graph;

import java.io.IOException;
import java.io.InvalidObjectException;
import java.nio.charset.Charset;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.security.Security;
import org.jspecify.annotations.Nullable;

/** What has a name by which everybody finds it. */
final class Named extends StandIn {
    private final char kind;
    private final String name;

    /** @param kind one letter, see below */
    Named(char kind, String name) {
        this.kind = kind;
        this.name = name;
    }

    /** What each process has: for this program's standard streams those of the task, whose words come back. Null for others. */
    static @Nullable StandIn everywhere(Object object) {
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
            default -> throw new InvalidObjectException("unknown kind " + kind);
        };
    }

    private SecureRandom random() {
        try {
            return SecureRandom.getInstance(name);
        } catch (NoSuchAlgorithmException e) {
            return new SecureRandom();
        }
    }
}
