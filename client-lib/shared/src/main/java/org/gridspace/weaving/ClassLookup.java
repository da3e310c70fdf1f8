package org.gridspace.weaving;

import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/** Finds the class files that a program consists of, those of its libraries too. Those of Java itself needn't be found. */
@FunctionalInterface
public interface ClassLookup {
    /** The class file of a class by its internal name; null if there's none. */
    byte @Nullable [] classFile(String internalName);

    /** What a class loader finds, as far as it can be read. */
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
