package org.gridspace.weaving;

import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/** Finds the class files of a program and its libraries. It does not have to find JDK classes. */
@FunctionalInterface
public interface ClassLookup {
    /** Returns the class file with the given internal name, or null if there is none. */
    byte @Nullable [] classFile(String internalName);

    /** Returns a lookup that reads class files from a class loader. Unreadable files are treated as missing. */
    static ClassLookup of(ClassLoader loader) {
        return internalName -> {
            try (InputStream in = loader.getResourceAsStream(internalName + ".class")) {
                return in == null ? null : in.readAllBytes();
            } catch (IOException e) {
                return null;
            }
        };
    }
}
