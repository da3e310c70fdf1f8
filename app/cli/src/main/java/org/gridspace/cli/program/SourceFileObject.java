package org.gridspace.cli.program;

import java.io.IOException;
import java.nio.file.Path;
import javax.lang.model.SourceVersion;
import javax.tools.SimpleJavaFileObject;
import org.jspecify.annotations.Nullable;

/** Presents a source file to the Java compiler API. Confined to one compilation. */
final class SourceFileObject extends SimpleJavaFileObject {
    private final Path file;
    private final @Nullable String className;
    private @Nullable String text;

    private SourceFileObject(Path place, Path file, @Nullable String className, @Nullable String text) {
        super(place.toUri(), Kind.SOURCE);
        this.file = file;
        this.className = className;
        this.text = text;
    }

    /**
     * Creates the object for the program's main source file, under the given name. As with Java's source launcher, the
     * real file name need not match the public class.
     */
    static SourceFileObject first(SourceFile source, String name) {
        return new SourceFileObject(Path.of("/").resolve(name), source.file(), null, source.text());
    }

    /** Creates the object for another source file, which is named after its class and is read on demand. */
    static SourceFileObject neighbour(Path file, String className) {
        return new SourceFileObject(file, file, className, null);
    }

    /** Returns the class that the file is named after, or null for the main source file. */
    @Nullable
    String className() {
        return className;
    }

    /** Returns whether the text has been read from the file. */
    boolean isRead() {
        return text != null;
    }

    @Override
    public boolean isNameCompatible(String simpleName, Kind kind) {
        return className == null
                ? kind == Kind.SOURCE && SourceVersion.isIdentifier(simpleName)
                : super.isNameCompatible(simpleName, kind);
    }

    @Override
    public String getCharContent(boolean ignoreEncodingErrors) throws IOException {
        String known = text;
        if (known == null) {
            known = SourceTextReader.read(file);
            text = known;
        }
        return known;
    }
}
